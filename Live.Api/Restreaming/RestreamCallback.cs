namespace Live.Api.Restreaming;

/// <summary>Gives an ingest a broadcast's targets with their keys. The gateway does not publish it, and no stream key opens it.</summary>
internal static class RestreamCallback
{
    private const string Unreadable = "The key was encrypted under another Accounts:Secret. Enter it again.";

    public static async Task<IResult> SyncAsync(
        HttpRequest request,
        RestreamStore store,
        RestreamKeys keys,
        IOptions<StreamOptions> options,
        CancellationToken ct
    )
    {
        if (
            !IngestCredential.Restreams.Matches(options.Value.PlaySecret, request.Headers[IngestCredential.Header])
            || await request.ReadFromJsonAsync(RestreamCallJson.Default.RestreamCall, ct) is not { } call
        )
        {
            return TypedResults.StatusCode(Status403Forbidden);
        }

        List<RestreamOrder> orders = [];
        foreach (var target in await store.SyncAsync(call, ct))
        {
            if (keys.Decrypt(target.Id, target.EncryptedKey) is { } key)
            {
                orders.Add(new(target.Id, target.Url, key));
            }
            else
            {
                await store.SyncAsync(call with { Reports = [new(target.Id, RestreamStatuses.Retrying, Unreadable)] }, ct);
            }
        }

        return PlainJson.Answer(orders.ToArray(), RestreamCallJson.Default.RestreamOrderArray, "application/json");
    }
}
