namespace VideoPlatform.Media.Boxes;

/// <summary>
/// Makes newly encoded frames part of an H.264 track of any encoder (ADR 67). They get a picture parameter set of their own, and slice
/// headers that fit the track's sequence parameter set (ITU-T H.264, 7.3.2.2 and 7.3.3).
/// </summary>
internal sealed class AvcSplicer
{
    /// <summary>
    /// The frames that x264 must make: Constrained Baseline, which every profile includes, with one reference. Without CABAC nothing in a
    /// slice is aligned to bytes, so its header can change its length.
    /// </summary>
    public const string EncoderParameters = "cabac=0:8x8dct=0:weightp=0:ref=1:bframes=0:stitchable=1";

    private const int LengthBytes = 4;

    /// <summary>Neighbouring IDR frames must differ in this id. Encoders count from 0, and the largest is 65535.</summary>
    private const int FirstIdrId = 60_000;
    private const int IdrIds = 4999;

    private readonly SequenceParameters _track;
    private readonly SequenceParameters _encoded;
    private readonly int _pictureSetId;

    /// <exception cref="InvalidDataException">The frames would not decode in this track.</exception>
    public AvcSplicer(TrackInit track, TrackInit encoded)
    {
        var (sets, made) = (AvcParameterSets.Of(track), AvcParameterSets.Of(encoded));
        (_track, _encoded) = (SequenceParameters.Parse(sets.Sequence), SequenceParameters.Parse(made.Sequence));
        _pictureSetId = new BitReader(sets.Pictures[0].AsSpan(1)).ReadGolomb() ^ 1;
        var pictureSet = Renumber(NalUnits.Unescape(made.Pictures[0]));
        if (
            !_track.AllowsSplice
            || (sets.LengthBytes, _track.CodedWidth, _track.CodedHeight) != (LengthBytes, _encoded.CodedWidth, _encoded.CodedHeight)
            || sets.Pictures.Skip(1).Any(earlier => !earlier.AsSpan().SequenceEqual(pictureSet))
        )
        {
            throw new InvalidDataException("The parameter sets of a rendition do not allow a join.");
        }

        Init = (sets with { Pictures = [sets.Pictures[0], pictureSet] }).WriteTo(track);
    }

    /// <summary>Decodes both the track's frames and the new ones.</summary>
    public TrackInit Init { get; }

    /// <param name="frame">Counts from the IDR frame.</param>
    /// <param name="group">Differs between neighbouring groups of pictures.</param>
    public byte[] Convert(ReadOnlySpan<byte> sample, int frame, int group) =>
        NalUnits.ConvertSlices(sample, slice => ConvertSlice(slice, frame, group));

    private byte[] ConvertSlice(byte[] unit, int frame, int group)
    {
        BitReader old = new(unit);
        BitWriter written = new();
        written.Write(old.Read(8), 8);
        written.WriteGolomb(old.ReadGolomb()); // first_mb_in_slice
        written.WriteGolomb(old.ReadGolomb()); // slice_type
        old.ReadGolomb();
        written.WriteGolomb(_pictureSetId);
        old.Read(_encoded.FrameNumberBits);
        written.Write(frame, _track.FrameNumberBits);
        if ((unit[0] & 31) == NalUnits.IdrSlice)
        {
            old.ReadGolomb();
            written.WriteGolomb(FirstIdrId + (group % IdrIds));
        }

        old.Read(_encoded.OrderBits);
        written.Write(2 * frame, _track.OrderBits);
        return written.EndWith(unit, old.Position);
    }

    private byte[] Renumber(byte[] pictureSet)
    {
        BitReader old = new(pictureSet);
        BitWriter written = new();
        written.Write(old.Read(8), 8);
        old.ReadGolomb();
        written.WriteGolomb(_pictureSetId);
        old.ReadGolomb();
        written.WriteGolomb(_track.Id);
        return written.EndWith(pictureSet, old.Position);
    }
}
