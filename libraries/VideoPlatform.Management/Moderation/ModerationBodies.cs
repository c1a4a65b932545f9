using Lifecycle.Store.Moderation;
using VideoPlatform.Management.Requests;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Moderation;

/// <param name="Reason">1 to 1,000 characters.</param>
public sealed record ReasonRequest([property: Field(FieldSyntax.Trimmed)] string? Reason)
{
    private const int MaxChars = 1000;

    internal static ProblemResult Refusal =>
        Problems.InvalidField.ToResult(
            $"reason must have 1 to {MaxChars} characters. Line breaks and tabs are the only control characters."
        );

    /// <returns>Null if the reason is invalid.</returns>
    internal string? Read() => Reason is { Length: > 0 and <= MaxChars } && VideoPatch.IsDescription(Reason) ? Reason : null;
}

/// <param name="VideoStatus">pending, processing, ready, failed or deleted.</param>
/// <param name="Reporter">Absent if the viewer had no account.</param>
public sealed record ReportBody(
    Guid Id,
    Guid VideoId,
    string VideoTitle,
    string VideoStatus,
    AccountName? Owner,
    AccountName? Reporter,
    string Reason,
    DateTimeOffset CreatedAt
);

/// <param name="Next">The value of `after` for the next page; absent on the last page.</param>
public sealed record ReportsBody(IReadOnlyList<ReportBody> Reports, string? Next);

/// <param name="To">The id or email address of the new owner.</param>
[StrictBody]
public sealed record TransferRequest(string? To);

/// <param name="Transferred">The number of videos that this request moved.</param>
/// <param name="Complete">False if the request must be repeated for the remaining videos.</param>
/// <param name="Playlists">The number of playlists that it moved.</param>
/// <param name="Channels">The number of channels that it moved. They have new keys.</param>
public sealed record TransferBody(int Transferred, bool Complete, int Playlists, int Channels);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(ReasonRequest))]
[JsonSerializable(typeof(ReportsBody))]
[JsonSerializable(typeof(Takedown))]
[JsonSerializable(typeof(TransferRequest))]
[JsonSerializable(typeof(TransferBody))]
internal sealed partial class ModerationJson : JsonSerializerContext;
