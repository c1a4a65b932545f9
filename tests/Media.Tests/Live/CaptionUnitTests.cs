using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Planning;

namespace Media.Tests.Live;

public sealed class CaptionUnitTests
{
    private readonly Random _random = RunOrder.NewRandom();

    [Theory]
    [InlineData(false, "41", "06")]
    [InlineData(true, "0201", "5001")]
    public void Captions_after_the_slices_are_moved_before_them_without_other_messages(bool isHevc, string sliceHeader, string seiHeader)
    {
        var slices = Convert.FromHexString($"000001{sliceHeader}AA000001{sliceHeader}BB");
        byte[] other = [5, 0xFF, 1, 0, 0, 3, 1, .. Enumerable.Repeat((byte)0x77, 253)];
        byte[] frame = [.. slices, .. Convert.FromHexString($"00000001{seiHeader}"), .. other, .. CaptionedPush.ObsUnit[1..]];
        var moved = CaptionUnits.MoveBeforeSlices(frame, isHevc);

        Assert.Equal(slices, moved[^slices.Length..]);
        Assert.DoesNotContain((byte)0x77, moved);
        Assert.Equal(3 * 49, CaptionUnits.Read(moved, isHevc).Length);
        Assert.Same(moved, CaptionUnits.MoveBeforeSlices(moved, isHevc));
    }

    [Fact]
    public void What_is_read_from_damaged_units_is_written_as_valid_ones()
    {
        for (var round = 0; round < Amount.Of(2000, 200_000); round++)
        {
            byte[] frame = [0, 0, 1, 0x41, 0xAA, 0, 0, 1, .. CaptionedPush.ObsUnit];
            for (var count = _random.Next(12); count > 0; count--)
            {
                _random.GetItems<byte>([0, 0, 1, 3, 0xFF, (byte)_random.Next(256)], frame.AsSpan(_random.Next(frame.Length - 1), 2));
            }

            var read = CaptionUnits.Read(CaptionUnits.MoveBeforeSlices(frame[..^_random.Next(frame.Length)], isHevc: false), isHevc: false);
            ReadOnlySpan<byte> written = [.. CaptionUnits.Write(read)];
            List<byte> again = [];
            while (!written.IsEmpty)
            {
                Assert.True(NalUnits.TryTake(ref written, 4, out var unit));
                again.AddRange(CaptionUnits.Read([0, 0, 1, .. unit], isHevc: false));
            }

            Assert.Equal(read, again);
        }
    }

    [Fact]
    public void The_captions_of_a_frame_are_bounded()
    {
        byte[] frame = [.. Enumerable.Repeat<byte[]>([0, 0, 1, .. CaptionedPush.ObsUnit], 100).SelectMany(unit => unit)];
        Assert.Equal(CaptionUnits.MaxFrameBytes, CaptionUnits.Read(frame, isHevc: false).Length);
    }

    [Fact]
    public async Task A_file_s_captions_are_found_across_two_blocks()
    {
        var file = new byte[3 * CaptionScan.BlockBytes];
        Assert.False(await CaptionScan.FindsAnyAsync(await Sources.WriteAsync(file, "mp4"), Ct));
        CaptionUnits.Signature.CopyTo(file.AsSpan((2 * CaptionScan.BlockBytes) - 1));
        Assert.True(await CaptionScan.FindsAnyAsync(await Sources.WriteAsync(file, "mp4"), Ct));
    }
}
