namespace VideoPlatform.Client;

public sealed record OwnerInfo(Guid Id, string Email);

public sealed record TakedownInfo(string Reason, DateTimeOffset At);

public sealed record ReportInfo(
    Guid Id,
    Guid VideoId,
    string VideoTitle,
    string VideoStatus,
    OwnerInfo? Owner,
    OwnerInfo? Reporter,
    string Reason,
    DateTimeOffset CreatedAt
);

public sealed record ReportList(IReadOnlyList<ReportInfo> Reports, string? Next);

public sealed record TransferInfo(int Transferred, bool Complete)
{
    public int Playlists { get; init; }

    /// <summary>The number of channels that were moved. They have new keys.</summary>
    public int Channels { get; init; }
}

public sealed record BytesInfo(long Source, long Renditions, long Outputs, long Live, long Total, long Deleted, long Exempt = 0)
{
    /// <summary>What counts towards the quota.</summary>
    [JsonIgnore]
    public long Counted => Total - Live - Deleted - Exempt;
}

public sealed record AccountUsageInfo(Guid Id, string Email, BytesInfo Bytes, long Quota, bool HasOwnQuota);

public sealed record UsageInfo(BytesInfo Bytes, long DefaultQuota, bool Measuring, IReadOnlyList<AccountUsageInfo> Accounts, string? Next);

public sealed record AuditEntryInfo(
    long Id,
    DateTimeOffset At,
    Guid? ActorId,
    string? ActorEmail,
    string? Address,
    string Action,
    string ResourceId,
    IReadOnlyDictionary<string, string> Details
)
{
    public string? ActorName { get; init; }
    public string? ResourceName { get; init; }

    /// <summary>The title or name for each detail whose value is an id.</summary>
    public IReadOnlyDictionary<string, string>? DetailNames { get; init; }
}

public sealed record AuditList(IReadOnlyList<AuditEntryInfo> Entries, string? Next);
