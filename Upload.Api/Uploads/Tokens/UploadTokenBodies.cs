using VideoPlatform.Management.Requests;

namespace Upload.Api.Uploads.Tokens;

/// <param name="MaxBytes">The largest file. Default: the server's limit.</param>
/// <param name="ExpiresIn">Seconds in which an upload can begin, 60 to 604800. Default: 3600.</param>
/// <param name="Title">The video's title. Default: from the file name.</param>
/// <param name="Visibility">public, unlisted, internal or private. The token's holder can only choose a narrower one.</param>
/// <param name="Replaces">The id of one of your ready videos. The upload becomes its new file, and all its fields stay.</param>
/// <param name="RemoveOlder">Removes the old files, their versions and their transcode jobs as soon as the new file is served.</param>
[StrictBody]
public sealed record UploadTokenRequest(
    long? MaxBytes = null,
    int? ExpiresIn = null,
    [property: Field(FieldSyntax.Trimmed)] string? Title = null,
    [property: Field(FieldSyntax.Keyword)] string? Visibility = null,
    string? Description = null,
    [property: Field(FieldSyntax.CommaList)] IReadOnlyList<string?>? Tags = null,
    [property: Field(FieldSyntax.Trimmed)] string? Replaces = null,
    bool? RemoveOlder = null
);

/// <param name="Token">The token. Only the response that creates it contains it and the two addresses.</param>
/// <param name="UploadUrl">Where a form can be sent, with the token.</param>
/// <param name="TusUrl">Where tus uploads are created.</param>
public sealed record UploadTokenBody(
    Guid Id,
    string? Token,
    DateTimeOffset CreatedAt,
    DateTimeOffset ExpiresAt,
    long MaxBytes,
    string? Title,
    string? Visibility,
    string? Description,
    IReadOnlyList<string>? Tags,
    string? UploadUrl,
    string? TusUrl,
    Guid? Replaces
)
{
    public static UploadTokenBody Of(UploadToken token) =>
        new(
            token.Id,
            null,
            token.CreatedAt,
            token.ExpiresAt,
            token.MaxBytes,
            token.Fields.Title,
            token.Replaces is null ? token.Fields.Visibility?.Name() : null,
            token.Fields.Description,
            token.Fields.Tags,
            null,
            null,
            token.Replaces
        );

    /// <param name="origin">The origin of the request, to which clients can send uploads too.</param>
    public static UploadTokenBody Of(UploadToken token, string secret, string origin) =>
        Of(token) with
        {
            Token = secret,
            UploadUrl = $"{origin}/upload?{UploadTokenAccess.Parameter}={secret}",
            TusUrl = $"{origin}/files",
        };
}

/// <param name="Next">The value of `after` for the next page; absent on the last page.</param>
public sealed record UploadTokensBody(IReadOnlyList<UploadTokenBody> UploadTokens, string? Next);

/// <summary>What a client with an upload token learns about its video: only what it has sent itself.</summary>
/// <param name="Status">Always pending.</param>
public sealed record SentVideoBody(Guid Id, string? Filename, long Size, string Status)
{
    public static SentVideoBody Of(UploadSession session) => new(session.TargetId, session.FileName, session.TotalBytes, "pending");
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(UploadTokenRequest))]
[JsonSerializable(typeof(UploadTokenBody))]
[JsonSerializable(typeof(UploadTokensBody))]
[JsonSerializable(typeof(SentVideoBody))]
internal sealed partial class UploadTokenJson : JsonSerializerContext;
