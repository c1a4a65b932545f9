namespace VideoPlatform.Client;

/// <param name="Kind">video, playlist, channel or group.</param>
/// <param name="Until">When it is deleted for good, unless it is held.</param>
public sealed record TrashEntryInfo(
    string Id,
    string Kind,
    string Title,
    DateTimeOffset DeletedAt,
    DateTimeOffset Until,
    bool IsTakedown,
    bool IsHeld,
    long? Bytes,
    OwnerInfo? Owner
);

/// <param name="Days">How long what is deleted now stays.</param>
public sealed record TrashPage(IReadOnlyList<TrashEntryInfo> Entries, double Days, string? Next);

/// <summary>Who would lose something by a deletion. Each list has its first 20 names.</summary>
public sealed record DeletionPreviewInfo(
    IReadOnlyList<string> Groups,
    int GroupCount,
    IReadOnlyList<string> Playlists,
    int PlaylistCount,
    int People,
    double TrashDays
);

/// <summary>0 months mean never.</summary>
public sealed record RetentionRulesInfo(double TrashDays, bool IsTrashFixed, int ArchiveMonths, int TrashMonths, bool RemovesLmsAccounts);

/// <summary>Null leaves a field as it is.</summary>
public sealed record RetentionEdit(
    int? TrashDays = null,
    int? ArchiveMonths = null,
    int? TrashMonths = null,
    bool? RemovesLmsAccounts = null
);

public sealed record RetentionPreviewInfo(long ArchiveVideos, long ArchiveBytes, long TrashVideos, long TrashBytes, long LmsAccounts);

public sealed record RetentionWarningInfo(Guid VideoId, string Title, DateOnly? ArchiveOn, DateOnly? TrashOn, OwnerInfo? Owner);

public sealed record RetentionWarningPage(IReadOnlyList<RetentionWarningInfo> Warnings, string? Next);

/// <param name="Files">The names of the video's file and of those that it has replaced, the current one first.</param>
public sealed record HoldInfo(Guid VideoId, string Title, string Reason, DateOnly ReviewOn, bool IsDeleted, IReadOnlyList<string> Files);

public sealed record HoldPage(IReadOnlyList<HoldInfo> Holds, string? Next);

/// <param name="Held">The account's videos whose files a hold has kept.</param>
/// <param name="Unchanged">What an erasure does not reach.</param>
public sealed record ErasureInfo(bool Complete, IReadOnlyList<HoldInfo> Held, string Unchanged);

/// <param name="OtherGroups">The number of its groups that are not selected.</param>
public sealed record SelectedAccountInfo(
    Guid Id,
    string Email,
    string Role,
    bool Disabled,
    int Videos,
    int Playlists,
    int Channels,
    int OtherGroups
);

/// <param name="Admins">The number of selected admins, who are left out.</param>
public sealed record SelectionInfo(IReadOnlyList<SelectedAccountInfo> Accounts, int Admins);

/// <param name="Remaining">Those for which the time did not suffice. Send them again.</param>
public sealed record SelectionOutcomeInfo(int Changed, IReadOnlyList<Guid> Skipped, IReadOnlyList<Guid> Remaining);
