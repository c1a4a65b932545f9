namespace Live.Api.Ingest;

/// <summary>
/// Reads the callbacks of the RTMP server. Each field must occur exactly once: an upgraded deployment can still run nginx as its ingest,
/// which appends a client's query to the form verbatim, so a client could name a second stream.
/// </summary>
/// <param name="Name">The stream or the channel that the key is for.</param>
/// <param name="Ingest">The calling ingest's IP address and port, or empty if it is the only one.</param>
internal sealed record IngestCall(string Name, string Key, string StreamId, string Ingest)
{
    /// <summary>The only application of the ingest.</summary>
    private const string Application = "live";

    /// <summary>Whether the broadcaster cannot wait for a worker. The ingest then keeps its media until one comes.</summary>
    public bool WantsBacklog { get; init; }

    /// <summary>Whether the caller is an ingest that can spool pushes.</summary>
    public static bool HasCredential(HttpRequest request) =>
        IngestCredential.Pushes.Matches(SecretOf(request), request.Headers[IngestCredential.Header]);

    /// <param name="call">The expected value of the field <c>call</c>.</param>
    /// <param name="matches">Whether a stream has a key.</param>
    /// <returns>The call, or <see langword="null"/> if the form, the key or the ingest's signature is invalid.</returns>
    public static async Task<IngestCall?> ReadAsync(
        HttpRequest request,
        string call,
        Func<string, string, bool> matches,
        CancellationToken ct
    )
    {
        if (!request.HasFormContentType)
        {
            return null;
        }

        IFormCollection form;
        try
        {
            form = await request.ReadFormAsync(ct);
        }
        catch (Exception exception) when (exception is InvalidDataException or IOException)
        {
            return null; // not a readable form
        }

        // An ingest that does not send the header would relay a channel under the wrong name.
        var name = Only("name");
        var streamId = ChannelIds.IsValid(name) ? (string?)request.Headers[BroadcastHeader.Name] : name;
        return
            Only("app") == Application
            && Only("call") == call
            && ChannelIds.IsChannelOrStream(streamId)
            && Only("key") is { } key
            && matches(name!, key)
            && IngestOf(request) is { } ingest
            ? new(name!, key, streamId, ingest) { WantsBacklog = form.ContainsKey("backlog") }
            : null;

        string? Only(string field) => form[field] is [var value] ? value : null;
    }

    /// <summary>Workers connect to this address. It is in a header, because nginx would let a client add it to the form.</summary>
    /// <returns><see langword="null"/> if its signature is invalid.</returns>
    public static string? IngestOf(HttpRequest request) =>
        request.Headers[IngestAddressHeader.Name] switch
        {
            [] => "",
            [{ } text] => IngestAddressHeader.Read(text, SecretOf(request)),
            _ => null,
        };

    private static string SecretOf(HttpRequest request) => request.HttpContext.RequestServices.GetOptions<StreamOptions>().PlaySecret;
}
