using System.Numerics;
using VideoPlatform.Media.Boxes;
using static VideoPlatform.Media.Boxes.SampleTable;

namespace VideoPlatform.Media.Planning;

/// <summary>Reads what the fragments of an MP4 add to its header (ISO/IEC 14496-12, 8.8).</summary>
internal static class Mp4Fragments
{
    /// <summary>Sets the last duration of each track that has samples in this fragment.</summary>
    /// <param name="fragment">The body of a <c>moof</c>.</param>
    /// <returns><see langword="false"/> if it is malformed.</returns>
    public static bool TryExtend(Dictionary<int, TrackHeader> tracks, ReadOnlyMemory<byte> fragment)
    {
        try
        {
            foreach (var part in Box.Enumerate(fragment).Where(box => box.Type == "traf"))
            {
                var header = Box.Find(part.Body, "tfhd");
                if (tracks.FirstOrDefault(each => each.Value.Fragments?.TrackId == Word(header, 1)) is not (var stream, { } track))
                {
                    continue;
                }
                foreach (var run in Box.Enumerate(part.Body).Where(box => box.Type == "trun" && Word(box, 1) > 0))
                {
                    tracks[stream] = track with { LastDuration = LastOf(run) ?? DefaultOf(header) ?? track.Fragments!.Duration };
                }
            }
            return true;
        }
        catch (InvalidDataException)
        {
            return false; // the demuxer decides whether the file is readable
        }
    }

    /// <summary>A data offset and the first sample's flags can precede the samples, which have up to four fields.</summary>
    private static int? LastOf(Box run) =>
        CountFlags(run, 0x100) == 0
            ? null
            : Word(run, 2 + CountFlags(run, 0x5) + (Math.Min(Word(run, 1) - 1, run.Body.Length / 4) * CountFlags(run, 0xF00)));

    /// <summary>A data offset of two words and a description's index can precede it.</summary>
    private static int? DefaultOf(Box header) =>
        CountFlags(header, 0x8) == 0 ? null : Word(header, 2 + (2 * CountFlags(header, 0x1)) + CountFlags(header, 0x2));

    private static int CountFlags(Box box, uint mask) => BitOperations.PopCount((uint)Word(box, 0) & mask);
}
