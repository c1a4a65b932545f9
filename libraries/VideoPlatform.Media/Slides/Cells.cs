namespace VideoPlatform.Media.Slides;

/// <summary>A set of cells of a <see cref="SmallFrame"/>, numbered row by row.</summary>
internal sealed class Cells
{
    public const int Columns = 32;
    public const int Rows = 18;
    public const int Total = Columns * Rows;

    private readonly bool[] _has = new bool[Total];

    public int Count => _has.AsSpan().Count(true);

    public bool this[int cell] => _has[cell];

    /// <summary>Whether it has the cell at these shares of the frame's width and height.</summary>
    public bool Covers(double x, double y) =>
        this[(Math.Clamp((int)(y * Rows), 0, Rows - 1) * Columns) + Math.Clamp((int)(x * Columns), 0, Columns - 1)];

    public static Cells Where(Func<int, bool> has)
    {
        Cells cells = new();
        for (var cell = 0; cell < Total; cell++)
        {
            cells._has[cell] = has(cell);
        }

        return cells;
    }

    public Cells With(Cells others) => Where(cell => this[cell] || others[cell]);

    public Cells Without(Cells others) => Where(cell => this[cell] && !others[cell]);

    /// <summary>Fills the rectangle around each group of neighbours, with a margin: only parts of a film move.</summary>
    /// <param name="maxCells">Larger rectangles are left out.</param>
    public Cells Boxed(int maxCells = Total)
    {
        Cells boxes = new(),
            seen = new();
        for (var first = 0; first < Total; first++)
        {
            if (!this[first] || seen[first])
            {
                continue;
            }

            List<int> group = [first];
            seen._has[first] = true;
            for (var i = 0; i < group.Count; i++)
            {
                foreach (var near in Around([group[i]], 2).Where(cell => this[cell] && !seen[cell]))
                {
                    seen._has[near] = true;
                    group.Add(near);
                }
            }

            if (Around(group, 1).ToList() is var box && box.Count <= maxCells)
            {
                box.ForEach(cell => boxes._has[cell] = true);
            }
        }

        return boxes;
    }

    private static IEnumerable<int> Around(List<int> cells, int margin)
    {
        var (left, right) = (cells.Min(cell => cell % Columns) - margin, cells.Max(cell => cell % Columns) + margin);
        for (var row = Math.Max(0, (cells.Min() / Columns) - margin); row <= Math.Min(Rows - 1, (cells.Max() / Columns) + margin); row++)
        {
            for (var column = Math.Max(0, left); column <= Math.Min(Columns - 1, right); column++)
            {
                yield return (row * Columns) + column;
            }
        }
    }
}
