using Lifecycle.Store.Moderation;
using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.Retention;

/// <param name="TrashDays">How long the trash keeps what is deleted.</param>
/// <param name="IsTrashFixed">Whether `Videos:UndoHours` sets that, so that it cannot be changed here.</param>
/// <param name="ArchiveMonths">After how many months without use a video is archived; 0 for never.</param>
/// <param name="TrashMonths">After how many it is moved to the trash; 0 for never.</param>
/// <param name="RemovesLmsAccounts">Whether LMS accounts that own nothing are deleted after 13 months without a launch.</param>
public sealed record RetentionBody(double TrashDays, bool IsTrashFixed, int ArchiveMonths, int TrashMonths, bool RemovesLmsAccounts);

/// <summary>Absent and null fields stay as they are.</summary>
/// <param name="TrashDays">0 to 365. What is in the trash keeps its deadline.</param>
/// <param name="ArchiveMonths">2 to 240, or 0 for never.</param>
/// <param name="TrashMonths">The same, and more than `archive_months`.</param>
[StrictBody]
public sealed record RetentionPatch(int? TrashDays, int? ArchiveMonths, int? TrashMonths, bool? RemovesLmsAccounts);

/// <summary>The videos whose owners would be warned today, and what the rules would free 30 days later.</summary>
/// <param name="ArchiveBytes">An estimate from the bit rates of a sample.</param>
/// <param name="LmsAccounts">The accounts that `removes_lms_accounts` would delete.</param>
public sealed record RetentionPreview(long ArchiveVideos, long ArchiveBytes, long TrashVideos, long TrashBytes, long LmsAccounts);

/// <param name="ArchiveOn">Absent if no such warning is open, like `trash_on`.</param>
/// <param name="Owner">Only for admins.</param>
public sealed record RetentionWarning(
    Guid VideoId,
    string Title,
    DateOnly? ArchiveOn,
    DateOnly? TrashOn,
    [property: JsonIgnore] Guid? OwnerId,
    AccountName? Owner = null
);

/// <param name="Next">The value of `after` for the next page; absent on the last page.</param>
public sealed record RetentionWarningsBody(IReadOnlyList<RetentionWarning> Warnings, string? Next);

/// <param name="Reason">1 to 1,000 characters. Only admins read it.</param>
/// <param name="ReviewOn">When admins are reminded of it. A hold never ends by itself.</param>
[StrictBody]
public sealed record HoldRequest([property: Field(FieldSyntax.Trimmed)] string? Reason, DateOnly? ReviewOn);

/// <param name="Files">The names of the video's file and of those that it has replaced, the current one first.</param>
public sealed record HoldBody(Guid VideoId, string Title, string Reason, DateOnly ReviewOn, bool IsDeleted, IReadOnlyList<string> Files);

/// <param name="Next">The value of `after` for the next page; absent on the last page.</param>
public sealed record HoldsBody(IReadOnlyList<HoldBody> Holds, string? Next);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(RetentionBody))]
[JsonSerializable(typeof(RetentionPatch))]
[JsonSerializable(typeof(RetentionPreview))]
[JsonSerializable(typeof(RetentionWarningsBody))]
[JsonSerializable(typeof(HoldRequest))]
[JsonSerializable(typeof(HoldsBody))]
internal sealed partial class RetentionJson : JsonSerializerContext;
