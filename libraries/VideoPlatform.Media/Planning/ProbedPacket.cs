using System.Text.Json.Serialization;

namespace VideoPlatform.Media.Planning;

/// <summary>A packet as ffprobe reports it. Times are in its stream's time base.</summary>
/// <param name="Duration">0 if unknown.</param>
/// <param name="Pos">The position in the file.</param>
internal sealed record ProbedPacket(int StreamIndex, long? Pts, long Duration, long? Pos, string Flags)
{
    public const string Entries = "packet=stream_index,pts,duration,pos,flags";

    /// <summary>A packet outside the edit is marked as discarded.</summary>
    public bool IsShown => !Flags.Contains('D');
}

internal sealed record ProbedPackets(IReadOnlyList<ProbedPacket>? Packets);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    NumberHandling = JsonNumberHandling.AllowReadingFromString
)]
[JsonSerializable(typeof(ProbedPackets))]
internal sealed partial class ProbeJson : JsonSerializerContext;
