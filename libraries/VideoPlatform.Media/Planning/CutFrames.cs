namespace VideoPlatform.Media.Planning;

/// <summary>
/// Selects the frames that a range shows, and closes up its cuts. The rest of the plan then counts source time as if the cuts had never
/// been recorded. Only seeks and the first filters need <see cref="KeptFrames"/>.
/// </summary>
internal static class CutFrames
{
    /// <param name="end">Where the version ends, on the plan's clock.</param>
    public static (FrameTimes Frames, KeptFrames Kept) Of(FrameTimes frames, MediaPlan plan, long end)
    {
        var origin = plan.OriginTicks;
        var parts = plan.Settings.Range.InUnits(VideoPlan.Timescale).Parts().Where(part => origin + part.Position < end).ToList();
        if (parts.Count < 2)
        {
            var trimmed = frames.Within(origin, end);
            return (trimmed, new(trimmed.First, trimmed.Ticks[^1]));
        }

        List<KeptRun> runs = [];
        List<long> ticks = [];
        foreach (var part in parts)
        {
            var (join, skipped) = (origin + (long)part.Position, (long)(part.Skipped - parts[0].Skipped));
            var kept = frames.Within(join + skipped, (long)Math.Min(join + part.End - part.Start, end) + skipped).Ticks;
            // A frame that lasts through a whole cut stays on screen.
            var isHeld = runs is [.., var previous] && previous.Last == kept[0];
            kept = isHeld ? kept[1..] : kept;
            if (kept.Length > 0)
            {
                runs.Add(new(kept[0], kept[^1], isHeld ? kept[0] - skipped : join, skipped));
                ticks.AddRange(kept.Skip(1).Select(time => time - skipped).Prepend(runs[^1].Start));
            }
        }

        return (frames.At([.. ticks], end), new(runs[0].First, runs[^1].Last) { Runs = runs });
    }
}
