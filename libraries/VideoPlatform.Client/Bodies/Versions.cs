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
    [JsonIgnore]
    public bool IsTrimmed => Start > 0 || End is not null;
}

/// <param name="Versions">Newest first.</param>
public sealed record VersionList(IReadOnlyList<VersionInfo> Versions);
