using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using VideoPlatform.Media.Boxes;

namespace Smart.Client.Mp4;

/// <summary>
/// The parts of a <c>moov</c> box that determine how the fragments after it are decoded: track ids, time scales, sample descriptions and
/// the fragments' defaults. Ignores dates, durations, edit lists and the muxer's name.
/// </summary>
/// <param name="Fingerprint">Equal for two initialization segments that decode each other's fragments in the same way.</param>
/// <param name="Track">The id of the first video track, or else of the first track. 0 if there is none.</param>
internal sealed record CodecConfiguration(byte[] Fingerprint, uint Track)
{
    /// <param name="moov">The box's body.</param>
    /// <exception cref="InvalidDataException">The box is malformed.</exception>
    public static CodecConfiguration Parse(ReadOnlyMemory<byte> moov)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var (track, isVideo) = (0u, false);
        foreach (var box in Box.Enumerate(moov))
        {
            switch (box.Type)
            {
                case "trak":
                    AppendTrack(hash, box.Body);
                    if (!isVideo)
                    {
                        isVideo = IsVideo(box.Body);
                        track = isVideo || track == 0 ? TrackOf(box.Body) : track;
                    }

                    break;
                case "mvex":
                    foreach (var trex in Box.Enumerate(box.Body).Where(child => child.Type == "trex"))
                    {
                        Append(hash, "trex", trex.Body);
                    }

                    break;
            }
        }

        return new(hash.GetHashAndReset(), track);
    }

    private static void AppendTrack(IncrementalHash hash, ReadOnlyMemory<byte> trak)
    {
        Append(hash, "tkhd", BehindDates(BodyOf(trak, "tkhd")));
        Append(hash, "mdhd", BehindDates(BodyOf(trak, "mdia/mdhd")));
        Append(hash, "stsd", BodyOf(trak, "mdia/minf/stbl/stsd"));
    }

    private static bool IsVideo(ReadOnlyMemory<byte> trak) => Box.HandlerType(BodyOf(trak, "mdia/hdlr")) == "vide";

    private static uint TrackOf(ReadOnlyMemory<byte> trak) =>
        BehindDates(BodyOf(trak, "tkhd")) is { Length: 4 } id ? BinaryPrimitives.ReadUInt32BigEndian(id.Span) : 0;

    private static ReadOnlyMemory<byte> BodyOf(ReadOnlyMemory<byte> parent, string path) =>
        Box.TryFind(parent, path)?.Body ?? ReadOnlyMemory<byte>.Empty;

    /// <summary>
    /// Returns the 32 bits after version, flags and two dates: the track's id in <c>tkhd</c>, the time scale in <c>mdhd</c>.
    /// </summary>
    private static ReadOnlyMemory<byte> BehindDates(ReadOnlyMemory<byte> header)
    {
        var at = header.Length > 0 && header.Span[0] == 1 ? 20 : 12;
        return header.Length >= at + 4 ? header.Slice(at, 4) : ReadOnlyMemory<byte>.Empty;
    }

    private static void Append(IncrementalHash hash, string type, ReadOnlyMemory<byte> bytes)
    {
        Span<byte> head = stackalloc byte[8]; // type and length, to separate the fields
        Encoding.ASCII.GetBytes(type, head);
        BinaryPrimitives.WriteInt32BigEndian(head[4..], bytes.Length);
        hash.AppendData(head);
        hash.AppendData(bytes.Span);
    }
}
