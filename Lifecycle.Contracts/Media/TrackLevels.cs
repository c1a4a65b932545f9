using System.Text.Json.Serialization;

namespace Lifecycle.Contracts.Media;

/// <summary>What was measured while an audio track was encoded.</summary>
/// <param name="SoundSeconds">How long it is not silent.</param>
/// <param name="OppositeSeconds">How much of that nearly vanishes when its channels are added.</param>
/// <param name="AlikeSeconds">How much would vanish if one channel were inverted.</param>
public sealed record TrackLevels(string Name, bool IsDescription, double SoundSeconds, double OppositeSeconds, double AlikeSeconds)
{
    /// <summary>A click is shorter.</summary>
    private const double MinSeconds = 0.75;

    /// <summary>Of another track's sound. The desktop track of a screen recording can have a few notification sounds.</summary>
    private const double MaxSilentPart = 0.05;

    /// <summary>Music has moments of opposite phase, so it takes this part of the sound, or else <see cref="LongSeconds"/>.</summary>
    private const double MinOppositePart = 0.2;

    private const double LongSeconds = 60;

    internal bool AgreesInParts => AlikeSeconds >= MinSeconds;

    /// <summary>Whether listeners with one loudspeaker miss much of it.</summary>
    [JsonIgnore]
    public bool Cancels => OppositeSeconds >= Math.Clamp(MinOppositePart * SoundSeconds, MinSeconds, LongSeconds);

    public bool IsSilentBeside(TrackLevels other) => other.SoundSeconds >= MinSeconds && SoundSeconds <= MaxSilentPart * other.SoundSeconds;

    /// <summary>Adds the next part of the same track.</summary>
    public TrackLevels Add(TrackLevels next) =>
        this with
        {
            SoundSeconds = SoundSeconds + next.SoundSeconds,
            OppositeSeconds = OppositeSeconds + next.OppositeSeconds,
            AlikeSeconds = AlikeSeconds + next.AlikeSeconds,
        };
}
