using System.Buffers.Binary;

namespace VideoPlatform.Media.Boxes;

/// <summary>Describes how the samples of an H.264 track are read (ISO/IEC 14496-15, AVCDecoderConfigurationRecord).</summary>
/// <param name="LengthBytes">Size of the length before each NAL unit.</param>
internal readonly record struct AvcConfiguration(int LengthBytes)
{
    private const int Slice = 1;
    private const int IdrSlice = 5;

    /// <exception cref="InvalidDataException">The track is not H.264, or does not have exactly one parameter set of each kind.</exception>
    public static AvcConfiguration Parse(TrackInit init)
    {
        var entries = Box.Enumerate(Box.Find(init.Content, "moov/trak/mdia/minf/stbl/stsd").Body[8..]).ToList();
        if (entries is not [{ Type: "avc1" } entry])
        {
            throw new InvalidDataException("The track must have exactly one sample entry, of type avc1.");
        }
        var avcC = Box.Find(entry.Body[TrackInit.VisualEntryHeader..], "avcC").Body.Span;
        if (avcC.Length < 7 || (avcC[5] & 31) != 1)
        {
            throw new InvalidDataException("The track must have exactly one sequence parameter set.");
        }
        var pictureSets = 8 + BinaryPrimitives.ReadUInt16BigEndian(avcC[6..]);
        return pictureSets < avcC.Length && avcC[pictureSets] == 1
            ? new((avcC[4] & 3) + 1)
            : throw new InvalidDataException("The track must have exactly one picture parameter set.");
    }

    /// <returns>Whether no later sample refers to anything before this one.</returns>
    /// <exception cref="InvalidDataException">The sample has its own parameters, or no picture.</exception>
    public bool IsIdr(ReadOnlySpan<byte> sample)
    {
        bool? isIdr = null;
        while (sample.Length > LengthBytes)
        {
            if (!NalUnits.TryTake(ref sample, LengthBytes, out var unit) || unit.IsEmpty)
            {
                throw new InvalidDataException("A NAL unit exceeds its sample.");
            }
            switch (unit[0] & 31)
            {
                case >= Slice and <= IdrSlice and var type:
                    isIdr ??= type == IdrSlice;
                    break;
                case 7 or 8 or 13 or 15: // SPS, PPS, SPS extension, subset SPS
                    throw new InvalidDataException("A sample contains its own parameter sets.");
            }
        }
        return sample.IsEmpty && isIdr is { } found ? found : throw new InvalidDataException("A sample contains no picture.");
    }
}
