using Lifecycle.Contracts.Videos;
using VideoPlatform.Management.Requests;

namespace Upload.Api.Uploads.Sessions;

/// <summary>The body of <c>POST /api/v1/uploads/initiate</c>.</summary>
/// <param name="Visibility">public, unlisted, internal or private.</param>
public sealed record InitiateRequest(
    string? Filename,
    long? TotalSize,
    string? Title = null,
    string? Description = null,
    [property: Field(FieldSyntax.CommaList)] IReadOnlyList<string?>? Tags = null,
    [property: Field(FieldSyntax.Keyword, LimitsAccess = true)] string? Visibility = null
);

/// <summary>An upload in parts.</summary>
/// <param name="PartSize">Size in bytes of every part except the last.</param>
/// <param name="Status">active, completing or completed.</param>
/// <param name="UploadedBytes">Bytes stored durably so far.</param>
/// <param name="VideoId">Present once the upload is completed.</param>
/// <param name="Parts">The received parts; absent in lists.</param>
public sealed record SessionBody(
    Guid Id,
    string? Filename,
    long TotalSize,
    int PartSize,
    int TotalParts,
    string Status,
    DateTimeOffset ExpiresAt,
    long UploadedBytes,
    Guid? VideoId,
    IReadOnlyList<UploadedPartBody>? Parts
)
{
    public static SessionBody Of(UploadSession session, IReadOnlyList<SessionPart>? parts = null) =>
        new(
            session.Id,
            session.FileName,
            session.TotalBytes,
            session.PartBytes,
            session.TotalParts,
            StatusOf(session.State),
            session.ExpiresAt,
            session.Received,
            VideoLifecycle.IsVisible(session.State) ? session.TargetId : null,
            parts is null ? null : [.. parts.Select(UploadedPartBody.Of)]
        );

    private static string StatusOf(VideoState state) =>
        state switch
        {
            VideoState.Uploading => "active",
            VideoState.Completing => "completing",
            _ => "completed",
        };
}

public sealed record UploadedPartBody(int PartNumber, long Size, string Etag, DateTimeOffset UploadedAt)
{
    public static UploadedPartBody Of(SessionPart part) => new(part.Number, part.Bytes, part.ETag, part.UploadedAt);
}

/// <summary>The answer to an uploaded part.</summary>
/// <param name="Etag">MD5 of the part in hexadecimal.</param>
/// <param name="Uploaded">Always true: the part is stored durably.</param>
public sealed record PartAcceptedBody(int PartNumber, long Size, string Etag, bool Uploaded, DateTimeOffset UploadedAt);

/// <param name="Next">The value of `after` for the next page; absent on the last page.</param>
public sealed record SessionsBody(IReadOnlyList<SessionBody> Uploads, string? Next);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(InitiateRequest))]
[JsonSerializable(typeof(SessionBody))]
[JsonSerializable(typeof(SessionsBody))]
[JsonSerializable(typeof(PartAcceptedBody))]
internal sealed partial class SessionJson : JsonSerializerContext;
