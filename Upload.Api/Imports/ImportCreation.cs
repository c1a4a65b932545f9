using Lifecycle.Store.Descriptions;
using Upload.Api.Uploads;
using VideoPlatform.Management.Webhooks;

namespace Upload.Api.Imports;

/// <summary>Creates the video's row, which counts towards the daily quota, and then the import's. Upload cleanup covers a crash.</summary>
internal sealed class ImportCreation(
    ImportStore imports,
    UploadStore uploads,
    UploadRemoval removal,
    WebhookSecrets secrets,
    Credentials credentials,
    ImportSignal signal,
    IOptions<ImportOptions> options,
    IOptions<UploadOptions> limits
)
{
    public async Task<IResult> CreateAsync(Guid ownerId, Uri url, UploadFields fields, string? key, CancellationToken ct)
    {
        if (options.Value.MaxOpen == 0)
        {
            return Problems.Forbidden.ToResult("Imports are switched off on this platform.");
        }

        // Keyed, because a plain hash would let a reader of the database guess the URL's password.
        var hash = credentials.PseudonymOf(
            string.Join('\0', [url.AbsoluteUri, fields.Title, fields.Description, fields.Visibility?.Name(), .. fields.Tags ?? []])
        );
        if (await RepeatAsync() is { } repeated)
        {
            return repeated;
        }

        var (id, videoId) = (Guid.CreateVersion7(), Guid.CreateVersion7());
        var name = FileNames.Clean(Uri.UnescapeDataString(url.AbsolutePath));
        await uploads.CheckRoomAsync(ownerId, null, ct);
        var token = await uploads.BeginAsync(videoId, ownerId, null, name, isPartial: false, null, fields, ct);
        NewImport import = new(id, ownerId, videoId, token, secrets.Encrypt(id, CloudLinks.FileOf(url)), url.Host, name, key, hash);
        if (await imports.CreateAsync(import, options.Value.MaxOpen, limits.Value.SessionLife, ct) is { } created)
        {
            signal.Set();
            return Accepted(created);
        }

        await removal.AbortAsync(videoId, token);
        return await RepeatAsync()
            ?? Problems.TooManyRequests.ToResult($"An account has at most {options.Value.MaxOpen} open imports. Wait, or cancel one.");

        async Task<IResult?> RepeatAsync() =>
            key is null || await imports.FindByKeyAsync(ownerId, key, ct) is not { } earlier ? null
            : earlier.RequestHash == hash ? Accepted(earlier.Import)
            : Problems.IdempotencyReused.ToResult();
    }

    private static IResult Accepted(ImportDetails import) => TypedResults.Accepted($"/api/v1/imports/{import.Id}", import);
}
