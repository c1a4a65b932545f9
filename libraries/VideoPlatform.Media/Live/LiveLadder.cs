using VideoPlatform.Media.Planning;

namespace VideoPlatform.Media.Live;

/// <summary>What a broadcast can spend on encoding.</summary>
/// <param name="PixelsPerSecond">The capacity of its slots, or <see langword="null"/> if that is not measured yet.</param>
/// <param name="Cutbacks">After overload: 1 halves the encoded rungs, and <see cref="MaxCutbacks"/> leaves the least that plays.</param>
internal sealed record LiveBudget(string Preset, long? PixelsPerSecond, int Cutbacks = 0)
{
    public const int MaxCutbacks = 2;
}

/// <summary>Chooses as many rungs as a budget allows.</summary>
internal static class LiveLadder
{
    /// <summary>Reserve for frames with more detail than the measured clip, and for other processes on the machine.</summary>
    private const double Headroom = 1.5;

    /// <summary>A rung that is nearer in size to the passed-through video adds nothing.</summary>
    private const double MinStep = 1.15;

    private const int UsualRungs = 2;
    private const double Crf = 23;

    /// <summary>Smallest first, so that there is always a rendition for a slow connection.</summary>
    private static readonly int[] _rungs = [240, 480, 720, 1080];

    public static bool HasRungBelow(PictureFormat picture) => RungsBelow(picture) > 0;

    /// <summary>Encodes every rendition. If even two are too many, a frame rate above 30 is halved.</summary>
    public static LivePlan Encoded(LivePlan input, LiveBudget budget)
    {
        var slower = input.Rate.PerSecond > 30 ? input with { Rate = input.Rate.Halved } : input;
        var plan = Largest(UsualRungs, _rungs.Length, count => With(input, count, budget.Preset), budget)
            ?? With(budget.PixelsPerSecond is null ? input : slower, UsualRungs, budget.Preset);
        return budget.Cutbacks switch
        {
            0 => plan,
            1 => With(slower, Math.Max(1, plan.Renditions.Count / 2), budget.Preset),
            _ => With(slower, 1, "ultrafast"),
        };
    }

    /// <summary>Has the input's video as the top rendition. Without a rung below it, nothing is decoded.</summary>
    /// <param name="kbps">The input's bit rate so far.</param>
    public static LivePlan PassedThrough(LivePlan input, int kbps, LiveBudget budget)
    {
        var (width, height, most) = (input.Picture.Width, input.Picture.Height, RungsBelow(input.Picture));
        var rungs = budget.PixelsPerSecond is null ? 1 : (Largest(1, most, Above, budget)?.Renditions.Count ?? 1) - 1;
        return Above(budget.Cutbacks >= LiveBudget.MaxCutbacks ? 0 : rungs >> budget.Cutbacks);

        LivePlan Above(int count)
        {
            var lower = With(input, Math.Max(count, 1), budget.Preset).Renditions;
            // Players take the rendition with the higher bit rate for the better one.
            var declared = Math.Max(kbps, (int)(lower[0].MaxKbps * MinStep));
            RenditionPlan top = new($"{Math.Min(width, height)}p", width, height, declared, "", lower[0].Encoding) { IsCopied = true };
            return input with { Renditions = [top, .. lower.Take(count)] };
        }
    }

    private static int RungsBelow(PictureFormat picture) => _rungs.Count(rung => rung * MinStep <= Math.Min(picture.Width, picture.Height));

    private static LivePlan? Largest(int least, int most, Func<int, LivePlan> planOf, LiveBudget budget) =>
        Enumerable.Range(least, most - least + 1).Select(planOf).LastOrDefault(plan => Headroom * plan.Load <= budget.PixelsPerSecond);

    private static LivePlan With(LivePlan input, int count, string preset)
    {
        MediaSettings settings = new()
        {
            Preset = preset,
            Crf = Crf,
            Ladder = LadderRung.Of(_rungs[..count]),
        };
        return input with { Renditions = LadderPlanner.Plan(input.Picture.Width, input.Picture.Height, input.Rate.PerSecond, settings) };
    }
}
