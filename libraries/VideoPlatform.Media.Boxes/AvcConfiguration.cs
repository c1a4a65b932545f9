namespace VideoPlatform.Media.Boxes;

/// <summary>Describes how the samples of an H.264 track are read (ISO/IEC 14496-15, AVCDecoderConfigurationRecord).</summary>
/// <param name="LengthBytes">Size of the length before each NAL unit.</param>
internal readonly record struct AvcConfiguration(int LengthBytes, ReadOnlyMemory<byte> SequenceSet, ReadOnlyMemory<byte> PictureSet)
{
    private const int Slice = 1;
    private const int IdrSlice = 5;

    /// <exception cref="InvalidDataException">The track is not H.264, or does not have exactly one parameter set of each kind.</exception>
    public static AvcConfiguration Parse(TrackInit init) =>
        AvcParameterSets.Of(init) is { Pictures: [var pictureSet] } sets
            ? new(sets.LengthBytes, sets.Sequence, pictureSet)
            : throw new InvalidDataException("The track must have exactly one picture parameter set.");

    /// <summary>Leaves out everything but the slices: SEI can hold a camera's position, serial number and clock.</summary>
    /// <exception cref="InvalidDataException">The sample is malformed, or changes the parameter sets.</exception>
    public byte[] SlicesOf(ReadOnlySpan<byte> sample)
    {
        List<byte> slices = new(sample.Length);
        while (sample.Length > LengthBytes)
        {
            var before = sample;
            var unit = Take(ref sample);
            switch (unit[0] & 31)
            {
                case Slice or IdrSlice:
                    slices.AddRange(before[..^sample.Length]);
                    break;
                case 7 or 8 when !IsSame(unit, SequenceSet.Span) && !IsSame(unit, PictureSet.Span):
                    throw new InvalidDataException("A sample changes the parameter sets.");
            }
        }
        return [.. slices];
    }

    /// <returns>Whether no later sample refers to anything before this one.</returns>
    /// <exception cref="InvalidDataException">The sample has its own parameters, or no picture.</exception>
    public bool IsIdr(ReadOnlySpan<byte> sample)
    {
        bool? isIdr = null;
        while (sample.Length > LengthBytes)
        {
            switch (Take(ref sample)[0] & 31)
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

    /// <summary>No unit ends with a zero, but ffmpeg 5.1 can leave that of the next start code on a parameter set.</summary>
    private static bool IsSame(ReadOnlySpan<byte> unit, ReadOnlySpan<byte> other) =>
        unit.TrimEnd((byte)0).SequenceEqual(other.TrimEnd((byte)0));

    private ReadOnlySpan<byte> Take(ref ReadOnlySpan<byte> sample) =>
        NalUnits.TryTake(ref sample, LengthBytes, out var unit) && !unit.IsEmpty
            ? unit
            : throw new InvalidDataException("A NAL unit exceeds its sample.");
}
