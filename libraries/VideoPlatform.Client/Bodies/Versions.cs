namespace VideoPlatform.Client;

/// <param name="Status">processing, failed, current or replaced.</param>
/// <param name="Start">In seconds of the untrimmed file, like <paramref name="End"/>.</param>
public sealed record VersionInfo(
    int Version,
    string Status,
    string? Filename,
    double Start,
    double? End,
    double? SourceDuration,
    DateTimeOffset? KeptUntil,
    Job? Job
)
{
    public bool AudioCorrected { get; init; }

    /// <summary>What it leaves out of its file, in order.</summary>
    public IReadOnlyList<CutInfo> Cuts { get; init; } = [];

    /// <summary>Whether it has a trim or cuts.</summary>
    [JsonIgnore]
    public bool IsTrimmed => Start > 0 || End is not null || Cuts.Count > 0;
}

/// <summary>A stretch that is left out, in seconds of the untrimmed file.</summary>
/// <param name="End">Exclusive.</param>
public sealed record CutInfo(double Start, double End)
{
    /// <summary>Writes cuts as a query has them: <c>1.5-3,10-12.25</c>.</summary>
    public static string ToQuery(IEnumerable<CutInfo> cuts) =>
        string.Join(',', cuts.Select(cut => FormattableString.Invariant($"{cut.Start:0.###}-{cut.End:0.###}")));
}

/// <summary>What a video is to show of its file. Times are seconds of the untrimmed file.</summary>
/// <param name="Start">With <paramref name="End"/>, the trim. It stays as it is if both are null.</param>
/// <param name="Cuts">Up to 100. Null keeps the present ones, and an empty list undoes them.</param>
/// <param name="RemoveOlder">Removes replaced versions and older transcode jobs, as soon as the edit is served.</param>
public sealed record TrimEdit(double? Start = null, double? End = null, IReadOnlyList<CutInfo>? Cuts = null, bool? RemoveOlder = null);

/// <param name="Versions">Newest first.</param>
public sealed record VersionList(IReadOnlyList<VersionInfo> Versions);

/// <summary>A cue within which a trim cuts. Times are seconds of the untrimmed file.</summary>
/// <param name="Shown">Whether viewers get its whole text. Otherwise they get none of it.</param>
public sealed record DividedCue(string Language, double Start, double End, string Text, bool Shown);

public sealed record DividedCueList(IReadOnlyList<DividedCue> Cues);

/// <param name="Blocked">The remaining videos that have a failed or paused job.</param>
public sealed record RepairInfo(long Repaired, long Remaining, long Blocked);
