using Lifecycle.Contracts.Media;

namespace VideoPlatform.Media.Encoders;

/// <summary>Leaves out the cuts of a source that is decoded from one end to the other (ADR 88).</summary>
internal static class CutFilters
{
    /// <summary>Long enough against a click, and too short to be heard as a gap.</summary>
    private const double FadeSeconds = 0.005;

    /// <summary>Every frame visits the filters of each part, so there should be few.</summary>
    private const int FrameSamples = 1 << 15;

    /// <summary>Takes frames with source ticks, and gives them the plan's times.</summary>
    public static string Video(IReadOnlyList<KeptRun> runs)
    {
        const int Margin = FilterGraph.RoundingTicks;
        var isKept = Search(run => $"between(pts,{run.First - Margin},{run.Last + Margin})", "pts");
        var time = Search(run => $"if(lte(PTS,{run.First + Margin}),{run.Start},PTS-{run.Skipped})", "PTS");
        return $"select='{isKept}',setpts='{time}'";

        string Search(Func<KeptRun, string> value, string pts) =>
            FilterGraph.Search([.. runs], run => $"gte({pts},{run.First - Margin})", value);
    }

    /// <summary>Takes the samples of the whole source. Each part fades out and in at its joins.</summary>
    /// <param name="samples">The length of the result.</param>
    public static string Audio(SourceRange range, int rate, long samples)
    {
        var parts = range.InUnits(rate).Parts().Where(part => part.Position < samples).ToList();
        var end = samples + (long)parts[^1].Skipped;
        var branches = parts.Select(
            (part, i) =>
            {
                var (first, next) = ((long)part.Start, i == parts.Count - 1 ? end : (long)part.End);
                var fade = Math.Clamp((next - first) / 2, 1, (long)(FadeSeconds * rate));
                return $"[whole{i}]atrim=start_sample={first}:end_sample={next},asetpts=N"
                    + (i > 0 ? $",afade=t=in:ns={fade}" : "")
                    + (i < parts.Count - 1 ? $",afade=t=out:ss={next - first - fade}:ns={fade}" : "")
                    + $"[part{i}];";
            }
        );
        return $"apad=whole_len={end},asetnsamples=n={FrameSamples}:p=0,asplit={parts.Count}{Labels("whole")};{string.Concat(branches)}"
            + $"{Labels("part")}concat=n={parts.Count}:v=0:a=1,asettb=1/{rate}";

        string Labels(string name) => string.Concat(parts.Select((_, i) => $"[{name}{i}]"));
    }
}
