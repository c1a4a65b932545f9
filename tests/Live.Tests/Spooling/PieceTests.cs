using System.Buffers;
using Live.Ingest.Spooling;
using static Live.Tests.Rtmp.Messages;

namespace Live.Tests.Spooling;

public sealed class PieceTests
{
    [Fact]
    public void A_piece_that_ends_anywhere_yields_its_complete_tags_and_their_length()
    {
        var random = RunOrder.NewRandom();
        for (var round = Amount.Of(500, 20_000); round > 0; round--)
        {
            ArrayBufferWriter<byte> piece = new();
            List<(int Bytes, uint Milliseconds)> ends = [(0, 0)];
            for (var tag = 1u; tag < 10; tag++)
            {
                PieceFormat.Write(piece, Video((uint)random.Next(), moreBytes: random.Next(50)), tag * 40);
                ends.Add((piece.WrittenCount, tag * 40));
            }

            var (whole, cut) = (piece.WrittenSpan.ToArray(), random.Next(piece.WrittenCount + 1));
            var damaged = Damage(whole, random);
            Assert.InRange(PieceFormat.ToFlv(damaged).Bytes, 0, damaged.Length);
            Assert.Equal(ends.Last(end => end.Bytes <= cut), PieceFormat.ToFlv(whole.AsSpan(0, cut)));
        }
    }

    [Theory]
    [InlineData(1040, 2040)]
    [InlineData(-8000, 2000)]
    [InlineData(3_600_000, 2000)]
    public void A_step_of_the_broadcaster_s_clock_adds_nothing_to_a_push_s_length(int next, int milliseconds)
    {
        PushClock clock = new();
        foreach (var time in (int[])[0, 1000, next, next + 1000])
        {
            clock.Add(Video((uint)time));
            clock.Add(Audio((uint)time + 500_000));
        }

        Assert.Equal(milliseconds, clock.Milliseconds);
    }
}
