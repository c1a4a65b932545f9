using Lifecycle.Contracts.Access;
using Lifecycle.Store.Moderation;
using Live.Api.Streams;
using VideoPlatform.Accounts;

namespace Live.Api.Channels;

/// <summary><c>/api/v1/channels</c>. A broadcast is a stream, so bodies and errors have the form of <c>/streams</c>.</summary>
internal static class ChannelRoutes
{
    public const string Path = "/api/v1/channels";

    private const string One = $"{Path}/{{channelId}}";
    private const string Json = "application/json";
    private const string Unknown = "There is no such channel.";
    private const string Full = "You have too many channels. Delete one first.";

    private const string Example = """
        {"id":"ch_5d207a8fa1c46e9b","title":"Sunday match","visibility":"public","latency":"normal","reconnectSeconds":600,"slots":1,
         "passthrough":true,"rehearsal":false,"privateRecordings":false,"createdAt":"2026-11-21T17:50:00+00:00",
         "pushUrl":"rtmp://127.0.0.1:1935/live/ch_5d207a8fa1c46e9b?key=KEY","pageUrl":"/live/ch_5d207a8fa1c46e9b",
         "embedUrl":"/embed/ch_5d207a8fa1c46e9b","playbackUrl":"/stream/ch_5d207a8fa1c46e9b/manifest"}
        """;

    public static IServiceCollection AddChannels(this IServiceCollection services) =>
        services
            .AddSingleton<ChannelBodies>()
            .AddPeriodicService<ChannelBroadcasts>("abandoned broadcasts", TimeSpan.FromSeconds(30), (broadcasts, ct) =>
                broadcasts.EndAbandonedAsync(ct)
            );

    public static void MapChannels(this IEndpointRouteBuilder routes)
    {
        var all = routes
            .Tagged("Channels", "A permanent key, page and manifest address. Each push starts a broadcast.")
            .RequireAuthorization();
        all.MapPost(Path, CreateAsync)
            .Describe("CreateChannel", "Create a channel")
            .Note("An account can have 20 channels. A title has at most 100 characters, and `reconnectSeconds` is at most 1,800.")
            .Takes<ChannelRequest>("""{"title":"Sunday match","visibility":"public","reconnectSeconds":600}""")
            .Returns<ChannelBody>(201, "The channel.", Example)
            .Fails(400, "The body is invalid; the issues say why.", "Validation failed.", "title is required.")
            .Fails(409, $"The account has {ChannelStore.MaxPerOwner} channels.", Full);
        all.MapGet(Path, ListAsync)
            .Describe("ListChannels", "List the caller's channels")
            .Query<string>("owner", "For admins: the channels of the account with this id or email address.")
            .Returns<ChannelsBody>(200, "All of them, newest first.", $$"""{"channels":[{{Example}}]}""");

        var own = all.MapGroup("").AddEndpointFilter(OwnerFilter.RequireAsync);
        OperationDoc[] operations =
        [
            own.MapGet(One, async (string channelId, HttpRequest http, ChannelStore store, ChannelBodies bodies, CancellationToken ct) =>
                    await ShowAsync(await store.FindAsync(channelId, ct), http, bodies, ct)
                )
                .AllowEditors()
                .Describe("GetChannel", "Get a channel with its key and its latest broadcast")
                .Returns<ChannelBody>(200, "The channel.", Example),
            own.MapPatch(One, UpdateAsync)
                .AllowEditors()
                .Describe("UpdateChannel", "Change a channel's settings")
                .Note("`title`, `visibility`, `nextStartAt` and `rehearsal` apply now, the others to the next broadcast or recording.")
                .Takes<ChannelRequest>("""{"rehearsal":false}""")
                .Returns<ChannelBody>(200, "The channel.", Example)
                .Fails(400, "The body is invalid; the issues say why.", "Validation failed.", "rehearsal must be true or false."),
            own.MapPost(
                    $"{One}/rotate-key",
                    async (string channelId, HttpRequest http, ChannelStore store, ChannelBodies bodies, CancellationToken ct) =>
                        await ShowAsync(await store.RotateKeyAsync(channelId, ct), http, bodies, ct)
                )
                .Describe("RotateChannelKey", "Replace the key; an encoder that uses the old one is disconnected")
                .Returns<ChannelBody>(200, "The channel with its new key.", Example),
            own.MapPost(
                    $"{One}/end",
                    async (string channelId, HttpRequest http, ChannelStore store, ChannelBodies bodies, CancellationToken ct) =>
                        await ShowAsync(await store.EndAsync(channelId, ct), http, bodies, ct)
                )
                .Describe("EndChannelBroadcast", "End the broadcast without waiting for the reconnect window")
                .Returns<ChannelBody>(200, "The channel, also if nothing was running.", Example),
            own.MapGet($"{One}/broadcasts", BroadcastsAsync)
                .Describe("ListChannelBroadcasts", "List a channel's broadcasts, newest first")
                .Query<int>("limit", "Maximum number in the page: 1 to 100, by default 20.")
                .Query<string>("after", "The value of next from the previous page.")
                .Returns<StreamsBody>(200, "A page.", """{"streams":[]}"""),
            own.MapDelete(One, async (string channelId, ChannelStore store, CancellationToken ct) =>
                    await store.DeleteAsync(channelId, ct) is null ? NotFound() : Results.NoContent()
                )
                .Describe("DeleteChannel", "End the broadcast and move the channel to the trash; its recordings stay")
                .Returns(204, "It is deleted."),
        ];
        Array.ForEach(operations, each => each.Fails(404, "It does not exist, or belongs to another account.", Unknown));
    }

    private static async Task<IResult> CreateAsync(
        HttpContext http,
        Caller caller,
        ChannelStore store,
        ChannelBodies bodies,
        CancellationToken ct
    )
    {
        var (change, refusal) = await ReadAsync(http.Request, caller.UserId, new(""), store, ct);
        if (refusal is not null || await store.CreateAsync(caller.UserId, change(new("")), ct) is not { } channel)
        {
            return refusal ?? new MessageResult(Status409Conflict, Full, []);
        }

        (http.Response.Headers.CacheControl, http.Response.Headers.Location) = ("no-store", $"{Path}/{channel.Id}");
        return PlainJson.Answer(await bodies.OfAsync(channel, ct), ChannelBodyJson.Default.ChannelBody, Json, Status201Created);
    }

    private static async Task<IResult> ListAsync(
        HttpResponse http,
        Caller caller,
        string? owner,
        AccountNames names,
        ChannelStore store,
        ChannelBodies bodies,
        CancellationToken ct
    )
    {
        http.Headers.CacheControl = "no-store";
        var ownerId = caller.OnlyOwner ?? await names.ResolveAsync(owner, ct) ?? caller.UserId;
        var channels = await (await store.ListAsync(ownerId, ct)).ToAsyncEnumerable().Select(bodies.OfAsync).ToListAsync(ct);
        return PlainJson.Answer(new ChannelsBody(channels), ChannelBodyJson.Default.ChannelsBody, Json);
    }

    private static async Task<IResult> UpdateAsync(
        string channelId,
        HttpRequest http,
        ChannelStore store,
        ChannelBodies bodies,
        CancellationToken ct
    )
    {
        if (await store.FindAsync(channelId, ct) is not { } channel)
        {
            return NotFound();
        }

        var (change, refusal) = await ReadAsync(http, channel.OwnerId, channel.Settings, store, ct);
        if (refusal is null && !OwnerFilter.CallerOf(http).May(AccessAction.Manage, channel.Resource))
        {
            var asked = change;
            change = old => old with { Title = asked(old).Title, NextStartAt = asked(old).NextStartAt };
            refusal = change(channel.Settings) == asked(channel.Settings) ? null : OwnerFilter.OwnerOnly();
        }

        return refusal ?? await ShowAsync(await store.UpdateAsync(channelId, change, ct), http, bodies, ct);
    }

    private static async Task<IResult> BroadcastsAsync(string channelId, HttpRequest http, ChannelBodies bodies, CancellationToken ct) =>
        (IResult?)StreamPage.Read(http.Query["limit"], http.Query["after"], out var page)
        ?? PlainJson.Answer(await bodies.BroadcastsAsync(channelId, page.After, page.Size, ct), StreamBodyJson.Default.StreamsBody, Json);

    /// <summary>The change is applied again under the channel's lock, so that it keeps a concurrent one of other fields.</summary>
    private static async Task<(Func<ChannelSettings, ChannelSettings> Change, IResult? Refusal)> ReadAsync(
        HttpRequest http,
        Guid ownerId,
        ChannelSettings current,
        ChannelStore store,
        CancellationToken ct
    )
    {
        var (body, unreadable) = await JsonBody.ReadAsync(http, ct);
        ValidationIssues issues = new();
        var changed = unreadable is null ? ChannelFields.Apply(body, current, issues) : current;
        if (changed.TimeZone is { } zone && zone != current.TimeZone && !await store.KnowsTimeZoneAsync(zone, ct))
        {
            issues.Add("timeZone must be a name such as Europe/Berlin or America/Chicago, or null.");
        }

        if (changed.PlaylistId is { } playlist && playlist != current.PlaylistId && !await store.OwnsPlaylistAsync(ownerId, playlist, ct))
        {
            issues.Add("playlistId must name one of the owner's playlists.");
        }

        return (settings => ChannelFields.Apply(body, settings, new()), unreadable ?? issues.Refusal);
    }

    private static async Task<IResult> ShowAsync(LiveChannel? channel, HttpRequest http, ChannelBodies bodies, CancellationToken ct) =>
        channel is null
            ? NotFound()
            : PlainJson.Answer(await bodies.ForAsync(OwnerFilter.CallerOf(http), channel, ct), ChannelBodyJson.Default.ChannelBody, Json);

    private static MessageResult NotFound() => new(Status404NotFound, Unknown, []);
}
