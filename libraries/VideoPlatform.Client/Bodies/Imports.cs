namespace VideoPlatform.Client;

public sealed record ImportInfo(
    Guid Id,
    string Status,
    string Host,
    string? Filename,
    long? TotalSize,
    long ReceivedBytes,
    string? Reason,
    Guid? VideoId,
    DateTimeOffset CreatedAt
)
{
    [JsonIgnore]
    public string Name => Filename ?? Host;

    [JsonIgnore]
    public bool IsOpen => Status is "queued" or "fetching";
}

public sealed record ImportList(IReadOnlyList<ImportInfo> Imports, string? Next);
