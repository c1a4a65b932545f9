namespace VideoPlatform.Media.Boxes;

/// <summary>The <c>avcC</c> box of a track with one sequence parameter set (ISO/IEC 14496-15, 5.3.3.1).</summary>
/// <param name="Head">The fields before the sets. <paramref name="Tail"/> has those after them.</param>
internal sealed record AvcParameterSets(byte[] Head, byte[] Sequence, IReadOnlyList<byte[]> Pictures, byte[] Tail)
{
    /// <summary>The size of the length before each NAL unit of a sample.</summary>
    public int LengthBytes => (Head[4] & 3) + 1;

    /// <exception cref="InvalidDataException">The track is not H.264, or does not have exactly one sequence parameter set.</exception>
    public static AvcParameterSets Of(TrackInit init)
    {
        var avcC = init.CodecBox("avc1", "avcC").Span;
        if (avcC.Length < 8 || (avcC[5] & 31) != 1)
        {
            throw new InvalidDataException("The track must have exactly one sequence parameter set.");
        }

        var rest = avcC[6..];
        var sequence = Take(ref rest);
        var pictures = new byte[rest is [> 0 and var count, ..] ? count : throw Missing()][];
        rest = rest[1..];
        for (var i = 0; i < pictures.Length; i++)
        {
            pictures[i] = Take(ref rest);
        }

        return new(avcC[..6].ToArray(), sequence, pictures, rest.ToArray());
    }

    public TrackInit WriteTo(TrackInit init) =>
        init.Replacing("avcC", _ =>
            Box.Write("avcC", [.. Head, .. Sized(Sequence), (byte)Pictures.Count, .. Pictures.SelectMany(Sized), .. Tail])
        );

    private static byte[] Sized(byte[] unit) => [(byte)(unit.Length >> 8), (byte)unit.Length, .. unit];

    private static byte[] Take(ref ReadOnlySpan<byte> sets) =>
        sets.Length > 2 && NalUnits.TryTake(ref sets, 2, out var unit) ? unit.ToArray() : throw Missing();

    private static InvalidDataException Missing() => new("A parameter set of the track is missing or truncated.");
}
