namespace VideoPlatform.Media.Slides;

/// <summary>The frames of one slide, by their numbers.</summary>
/// <param name="Complete">The first frame after its last addition.</param>
/// <param name="End">Exclusive.</param>
/// <param name="Moving">Where a camera or a film is in the best frame.</param>
internal sealed record Still(int Start, int Complete, int End, Cells Moving)
{
    /// <summary>The frame to read. An encoder can need a moment to make a changed frame sharp.</summary>
    public int Best => Complete + SlideDetector.SteadyFrames - 2;
}

/// <summary>
/// Finds slides in small frames. Cells that keep changing are a camera or a film, and are ignored. A slide begins where the other cells
/// stand still, and something of the previous slide was erased. What is only added, such as a bullet, completes the same slide.
/// </summary>
internal static class SlideDetector
{
    public const int FramesPerSecond = 2;

    /// <summary>What is shown for less than two seconds was skipped by the speaker.</summary>
    public const int SteadyFrames = 4;

    /// <summary>A pointer touches up to four cells.</summary>
    private const int PointerCells = 4;

    /// <summary>A cell moves if it changes in more than half of the steps within this many, before and after. A fade is shorter.</summary>
    private const int MotionSteps = 4;

    /// <summary>A speaker who sits still for a while is still a camera, if the place is small and changes in this share of steps.</summary>
    private const double CameraShare = 0.3;

    private const int MaxCameraCells = Cells.Total / 6;
    private const int MaxMovingCells = Cells.Total * 3 / 4;

    public static IReadOnlyList<Still> Find(IReadOnlyList<SmallFrame> frames)
    {
        Cells[] steps = [.. frames.Zip(frames.Skip(1), (frame, next) => frame.ChangesTo(next))];
        var camera = Changing(steps, (int)Math.Max(2 * MotionSteps, CameraShare * steps.Length)).Boxed(MaxCameraCells);
        List<Still> stills = [];
        for (var at = 0; at + SteadyFrames <= frames.Count; at++)
        {
            var near = steps[Math.Max(0, at + 1 - MotionSteps)..Math.Min(steps.Length, at + 1 + MotionSteps)];
            var moving = Changing(near, MotionSteps).Boxed().With(camera);
            Still here = new(at, at, at + SteadyFrames, moving);
            var frame = frames[here.Best];
            if (moving.Count > MaxMovingCells || !IsSteady(at, moving) || !frame.LooksLikeSlide(moving))
            {
                continue;
            }

            if (stills is [.., var last] && frames[last.Best].ErasedIn(frame).Without(moving).Without(last.Moving).Count <= PointerCells)
            {
                var isFuller = frames[last.Best].ChangesTo(frame).Without(moving).Count > 2 * PointerCells;
                stills[^1] = isFuller ? here with { Start = last.Start } : last with { End = here.End };
            }
            else
            {
                stills.Add(here);
            }
        }

        return stills;

        bool IsSteady(int first, Cells moving) =>
            Enumerable
                .Range(first + 1, SteadyFrames - 1)
                .All(later => frames[first].ChangesTo(frames[later]).Without(moving).Count <= 2 * PointerCells);
    }

    /// <summary>Finds the cells that change in more than a number of steps.</summary>
    private static Cells Changing(Cells[] steps, int moreThan)
    {
        var counts = new int[Cells.Total];
        foreach (var step in steps)
        {
            for (var cell = 0; cell < Cells.Total; cell++)
            {
                counts[cell] += step[cell] ? 1 : 0;
            }
        }

        return Cells.Where(cell => counts[cell] > moreThan);
    }
}
