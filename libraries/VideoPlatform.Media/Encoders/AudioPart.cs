namespace VideoPlatform.Media.Encoders;

/// <summary>
/// The segments of all audio tracks that one task encodes (ADR 54). AAC frames overlap, so a join is inaudible only if the encoders on both
/// sides had the same samples around it, on the same grid of frames. Each encodes beyond its ends, and drops those frames.
/// </summary>
/// <param name="StartTicks">The cut at which it begins, from the origin.</param>
/// <param name="EndTicks">The cut at which the next part begins, or <see langword="null"/> in the last one.</param>
public sealed record AudioPart(int FirstSegment, long StartTicks, long? EndTicks)
{
    internal const int FrameSamples = 1024;

    /// <summary>About a second, in which the encoder's rate control and choice of windows settle.</summary>
    private const int LeadFrames = 48;

    /// <summary>The first part is short, because every viewer waits for its download.</summary>
    private const int FirstSegments = 2;

    public static AudioPart Whole { get; } = new(0, 0, null);

    /// <summary>Stored plans depend on this result, so it must not change for the same settings.</summary>
    public static IReadOnlyList<AudioPart> Of(MediaPlan plan)
    {
        if (!plan.NeedsAudioTask)
        {
            return [];
        }

        var size = plan.Settings.AudioPartSegments;
        var starts = plan.Audio.Select(track => AudioSegmenter.Starts(plan, track)).MinBy(each => each.Count)!;
        var seeksExactly = plan.Demuxer is "mov" or "matroska" or "wav" or "flac" or "mp3";
        if (size == 0 || starts.Count < 2 * size || !seeksExactly || plan.Settings.Trims || !AudioArguments.IsSegmented(plan))
        {
            return [Whole];
        }

        var firsts = Enumerable.Range(0, starts.Count - (size / 2)).Where(index => index == FirstSegments || index % size == 0).ToList();
        return [.. firsts.Select((first, i) => new AudioPart(first, starts[first], i + 1 < firsts.Count ? starts[firsts[i + 1]] : null))];
    }

    /// <summary>Returns the first sample of the segment that begins at a cut: that of the nearest frame.</summary>
    internal static long SampleAt(long ticks, int rate) =>
        ((ticks * rate / VideoPlan.Timescale) + (FrameSamples / 2)) / FrameSamples * FrameSamples;

    /// <summary>Returns the first sample that is encoded for a part that begins at this cut.</summary>
    internal static long LeadAt(long ticks, int rate) => Math.Max(0, SampleAt(ticks, rate) - (LeadFrames * FrameSamples));

    /// <summary>
    /// Returns the source time from which such a part is read, or <see langword="null"/> for the beginning. Decoders need a moment to
    /// settle, and Matroska can store audio 10 s before the video by which it seeks.
    /// </summary>
    internal static double? SeekSeconds(MediaPlan plan, long ticks) =>
        VideoPlan.SecondsOf(ticks) - (plan.Demuxer == "matroska" ? 12 : 2) is > 0 and var seconds
            ? VideoPlan.SecondsOf(plan.OriginTicks) + seconds
            : null;

    /// <summary>Returns a source time beyond all that ffmpeg reads for this part, its queues included.</summary>
    internal double? UntilSeconds(MediaPlan plan) => EndTicks is { } end ? VideoPlan.SecondsOf(plan.OriginTicks + end) + 3 : null;

    internal double Seconds(MediaPlan plan) =>
        (EndTicks is { } end ? VideoPlan.SecondsOf(end) : plan.DurationSeconds) - VideoPlan.SecondsOf(StartTicks);

    internal bool Contains(long sample, int rate) =>
        sample >= SampleAt(StartTicks, rate) && (EndTicks is not { } end || sample < SampleAt(end, rate));
}
