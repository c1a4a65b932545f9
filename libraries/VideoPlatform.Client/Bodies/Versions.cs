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

    [JsonIgnore]
    public bool IsTrimmed => Start > 0 || End is not null;
}

/// <param name="Versions">Newest first.</param>
public sealed record VersionList(IReadOnlyList<VersionInfo> Versions);

/// <summary>A cue within which a trim cuts. Times are seconds of the untrimmed file.</summary>
/// <param name="Shown">Whether viewers get its whole text. Otherwise they get none of it.</param>
public sealed record DividedCue(string Language, double Start, double End, string Text, bool Shown);

public sealed record DividedCueList(IReadOnlyList<DividedCue> Cues);

/// <param name="Blocked">The remaining videos that have a failed or paused job.</param>
public sealed record RepairInfo(long Repaired, long Remaining, long Blocked);
