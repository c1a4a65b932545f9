using System.Net;
using Lifecycle.Contracts.Live;
using VideoPlatform.ServiceDefaults;

namespace Live.Ingest.Sessions;

/// <summary>Calls Live.Api's /ingest routes about a client. An admitted client needs no response, so Live.Api can restart.</summary>
internal sealed partial class LiveApiCallbacks(IOptions<IngestOptions> options, ILogger<LiveApiCallbacks> logger) : IDisposable
{
    private readonly HttpClient _http = LiveApiClient.Create(
        options.Value,
        IngestCredential.Pushes,
        TimeSpan.FromSeconds(options.Value.CallbackTimeoutSeconds)
    );

    /// <returns><see langword="null"/> if Live.Api responded with 2xx in time. A 403 without a reason is about the key.</returns>
    public async Task<PublishRefusal?> RefuseAsync(StreamClaim claim, CancellationToken ct) =>
        await PostAsync(claim.Publishes ? "publish" : "play", claim, ct) switch
        {
            (>= HttpStatusCode.OK and < HttpStatusCode.MultipleChoices, _) => null,
            (HttpStatusCode.Forbidden, null) => PublishRefusal.WrongKey,
            (HttpStatusCode.Forbidden, var reason) when Enum.TryParse(reason, out PublishRefusal refusal) => refusal,
            _ => PublishRefusal.Unavailable,
        };

    public async Task<bool> HasFailedAsync(StreamClaim claim, CancellationToken ct) =>
        (await PostAsync("publish-check", claim, ct)).Status == HttpStatusCode.Gone;

    public Task ReportDoneAsync(StreamClaim claim) =>
        PostAsync(claim.Publishes ? "publish-done" : "play-done", claim, CancellationToken.None);

    public void Dispose() => _http.Dispose();

    private async Task<(HttpStatusCode? Status, string? Refusal)> PostAsync(string route, StreamClaim claim, CancellationToken ct)
    {
        using FormUrlEncodedContent form = new([
            new("app", StreamClaim.Application),
            new("call", route.Replace('-', '_')),
            new("name", claim.Name),
            new("key", claim.Key),
            .. claim is { Publishes: true, WantsBacklog: true } ? [new("backlog", "1")] : Array.Empty<KeyValuePair<string, string>>(),
        ]);
        if (ChannelIds.IsValid(claim.Name))
        {
            form.Headers.Add(BroadcastHeader.Name, claim.StreamId);
        }

        if (IPAddress.TryParse(options.Value.AdvertisedHost, out var host))
        {
            form.Headers.Add(IngestAddressHeader.Name, IngestAddressHeader.Write(new(host, options.Value.Port), options.Value.Secret));
        }

        try
        {
            using var response = await _http.PostAsync(route, form, ct);
            claim.StreamId = response.Headers.TryGetValues(BroadcastHeader.Name, out var named) ? named.First() : claim.StreamId;
            claim.Ticket ??= response.Headers.TryGetValues(PushTicket.Header, out var ticket) ? PushTicket.Parse(ticket.First()) : null;
            return (response.StatusCode, response.Headers.TryGetValues(RefusalHeader.Name, out var reason) ? reason.First() : null);
        }
        catch (Exception exception) when (exception.IsFailedCall())
        {
            ct.ThrowIfCancellationRequested();
            Log.Unavailable(logger, route, exception.Message);
            return default;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Live.Api is unavailable for the callback {Route}: {Reason}")]
        public static partial void Unavailable(ILogger logger, string route, string reason);
    }
}
