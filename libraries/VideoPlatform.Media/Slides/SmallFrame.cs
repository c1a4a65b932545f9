namespace VideoPlatform.Media.Slides;

/// <summary>A grey frame in which a line of text is a few pixels high. It is compared in cells of 8 by 8 pixels.</summary>
internal readonly struct SmallFrame(ReadOnlyMemory<byte> pixels)
{
    public const int Width = 256;
    public const int Height = 144;
    public const int Bytes = Width * Height;

    private const int CellSide = Width / Cells.Columns;

    /// <summary>Grey levels. Encoders change a still frame by less.</summary>
    private const int Noise = 14;

    /// <summary>Grey levels between neighbours. Text that is dimmed until its turn comes has less.</summary>
    private const int Edge = 24;

    private const int MinPixelsOfCell = 3;

    private ReadOnlySpan<byte> Pixels => pixels.Span;

    /// <summary>Whether it has something to read on an even background. A camera's frame has little that is even.</summary>
    public bool LooksLikeSlide(Cells ignored)
    {
        var (even, edges, all) = (0, 0, 0);
        var own = Pixels;
        for (var at = 0; at < Bytes - Width; at++)
        {
            if (!ignored[CellOf(at)])
            {
                var step = Math.Max(Math.Abs(own[at + 1] - own[at]), Math.Abs(own[at + Width] - own[at]));
                (even, edges, all) = (even + (step <= 2 ? 1 : 0), edges + (step > Edge ? 1 : 0), all + 1);
            }
        }

        return edges >= 40 && even >= 0.3 * all;
    }

    public Cells ChangesTo(SmallFrame other)
    {
        var counts = new int[Cells.Total];
        ReadOnlySpan<byte> before = Pixels,
            after = other.Pixels;
        for (var line = 0; line < Bytes; line += Width)
        {
            for (var at = before.Slice(line, Width).SequenceEqual(after.Slice(line, Width)) ? Bytes : line; at < line + Width; at++)
            {
                if (Math.Abs(before[at] - after[at]) > Noise)
                {
                    counts[CellOf(at)]++;
                }
            }
        }

        return Cells.Where(cell => counts[cell] >= MinPixelsOfCell);
    }

    /// <summary>Finds the cells whose edges the other frame lacks. Added text and another colour leave the edges in place.</summary>
    public Cells ErasedIn(SmallFrame other)
    {
        var counts = new int[Cells.Total];
        ReadOnlySpan<byte> before = Pixels,
            after = other.Pixels;
        for (var at = 0; at < Bytes - Width; at++)
        {
            if (
                IsLost(before[at + 1] - before[at], after[at + 1] - after[at])
                || IsLost(before[at + Width] - before[at], after[at + Width] - after[at])
            )
            {
                counts[CellOf(at)]++;
            }
        }

        return Cells.Where(cell => counts[cell] >= MinPixelsOfCell);

        static bool IsLost(int step, int later) => Math.Abs(step) > Edge && later * Math.Sign(step) < Math.Abs(step) / 8;
    }

    private static int CellOf(int pixel) => (pixel / Width / CellSide * Cells.Columns) + (pixel % Width / CellSide);
}
