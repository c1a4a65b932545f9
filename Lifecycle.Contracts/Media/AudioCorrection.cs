using System.Text.Json;

namespace Lifecycle.Contracts.Media;

/// <summary>How a version's audio differs from its file's, at the owner's request (ADR 76). Tracks keep their names.</summary>
/// <param name="DefaultTrack">The track that players start with instead of the file's own default.</param>
/// <param name="Inverted">The tracks whose right channel is inverted.</param>
/// <param name="LeftOnly">The tracks that have their left channel on both sides.</param>
public sealed record AudioCorrection(
    string? DefaultTrack = null,
    IReadOnlyList<string>? Inverted = null,
    IReadOnlyList<string>? LeftOnly = null
)
{
    /// <summary>The name of a file's own default track.</summary>
    private const string FirstTrack = "audio-1";

    public static AudioCorrection None { get; } = new();

    public static AudioCorrection Parse(string? json) =>
        json is null ? None : JsonSerializer.Deserialize(json, MediaJson.Default.AudioCorrection)!;

    public string ToJson() => JsonSerializer.Serialize(this, MediaJson.Default.AudioCorrection);

    public bool IsDefault(string track) => track == (DefaultTrack ?? FirstTrack);

    /// <returns>A track with sound, if the default one has next to none. Otherwise <see langword="null"/>.</returns>
    public TrackLevels? BetterDefault(IReadOnlyList<TrackLevels> tracks)
    {
        var ordinary = tracks.Where(track => !track.IsDescription).OrderBy(track => track.Name, StringComparer.Ordinal).ToList();
        var audible = ordinary.Find(track => track.SoundSeconds >= ordinary.Max(other => other.SoundSeconds) / 2);
        return audible is not null && ordinary.Find(track => IsDefault(track.Name))?.IsSilentBeside(audible) == true ? audible : null;
    }

    /// <summary>Adds what the faults of a version with this correction need.</summary>
    public AudioCorrection Mending(IReadOnlyList<TrackLevels> tracks)
    {
        var mended = BetterDefault(tracks) is { Name: var name } ? this with { DefaultTrack = name == FirstTrack ? null : name } : this;
        foreach (var track in tracks.Where(track => track.Cancels))
        {
            // An inversion would silence the parts whose channels agree, such as the music before a talk.
            mended =
                track.AgreesInParts || mended.Inverted?.Contains(track.Name) == true
                    ? mended with
                    {
                        Inverted = mended.Inverted?.Except([track.Name]).ToList() is [_, ..] others ? others : null,
                        LeftOnly = [.. mended.LeftOnly ?? [], track.Name],
                    }
                    : mended with
                    {
                        Inverted = [.. mended.Inverted ?? [], track.Name],
                    };
        }

        return mended;
    }

    public bool Equals(AudioCorrection? other) => ToJson() == other?.ToJson();

    public override int GetHashCode() => StringComparer.Ordinal.GetHashCode(ToJson());
}
