using VideoPlatform.Cli.Folders;
using static VideoPlatform.Cli.Commands.SharedInputs;

namespace VideoPlatform.Cli.Commands;

internal static class ChannelCommands
{
    private static readonly Argument<string> _id = new("channel") { Description = "The channel's id" };
    private static readonly Argument<string> _title = new("title") { Description = "What viewers see" };
    private static readonly Option<string> _latency = new("--latency") { Description = "normal or low" };
    private static readonly Option<string> _zone = new("--time-zone") { Description = "For titles, such as Europe/Berlin" };
    private static readonly Option<bool?> _private = new("--private-recordings") { Description = "true keeps new recordings private" };
    private static readonly Argument<string> _image = new("image") { Description = "A JPEG, PNG or WebP file" };
    private static readonly Option<string> _name = new("--name") { Description = "A note for yourself" };
    private static readonly Option<string> _password = new("--password") { Description = "What viewers must enter" };
    private static readonly Argument<Guid> _link = new("link") { Description = "The share link's id" };

    public static Command All()
    {
        var channels = CommandCall.Define("channels", "List and manage live channels", [], ListAsync);
        channels.Add(CommandCall.Define("list", "List your channels", [], ListAsync));
        channels.Add(
            Showing("create", "Create a channel", [_title, Visibility, _latency, _zone, _private], (call, ct) =>
                call.Client.CreateChannelAsync(EditOf(call, call.Get(_title)), ct)
            )
        );
        channels.Add(Showing("show", "Show a channel with its key", [_id], (call, ct) => call.Client.GetChannelAsync(call.Get(_id), ct)));
        channels.Add(
            Showing("edit", "Change a channel", [_id, Title, Visibility, _latency, _zone, _private], (call, ct) =>
                call.Client.UpdateChannelAsync(call.Get(_id), EditOf(call, call.Get(Title)), ct)
            )
        );
        channels.Add(Showing("rotate-key", "Replace the key", [_id], (call, ct) => call.Client.RotateChannelKeyAsync(call.Get(_id), ct)));
        channels.Add(Showing("end", "End the running broadcast", [_id], (call, ct) => call.Client.EndBroadcastAsync(call.Get(_id), ct)));
        channels.Add(Showing("poster", "Use an image as the poster", [_id, _image], PutPosterAsync));
        channels.Add(CommandCall.Define("share", "Create a share link for half a year", [_id, _name, _password], ShareAsync));
        channels.Add(CommandCall.Define("links", "List the share links", [_id], ListLinksAsync));
        channels.Add(CommandCall.Define("revoke", "Revoke a share link", [_link], RevokeAsync));
        channels.Add(CommandCall.Define("delete", "Delete a channel", [_id], DeleteAsync));
        return channels;
    }

    private static async Task ListAsync(CommandCall call, CancellationToken ct) =>
        call.Print.Table(await call.Client.ListChannelsAsync(ct), ["ID", "BROADCAST", "VISIBILITY", "TITLE"], channel =>
            [channel.Id, channel.Broadcast?.Status ?? "none", channel.Visibility, channel.Title]
        );

    private static ChannelEdit EditOf(CommandCall call, string? title) =>
        new(title, call.Get(Visibility), call.Get(_latency)) { TimeZone = call.Get(_zone), PrivateRecordings = call.Get(_private) };

    private static async Task<ChannelInfo> PutPosterAsync(CommandCall call, CancellationToken ct)
    {
        await call.Client.PutChannelPosterAsync(call.Get(_id), LocalFiles.ReadSmall(call.Get(_image)), ct);
        return await call.Client.GetChannelAsync(call.Get(_id), ct);
    }

    private static async Task ShareAsync(CommandCall call, CancellationToken ct)
    {
        var link = await call.Client.CreateChannelShareLinkAsync(call.Get(_id), call.Get(_name), call.Get(_password), ct: ct);
        call.Print.Result(link, $"{link.Url}");
    }

    private static async Task ListLinksAsync(CommandCall call, CancellationToken ct) =>
        call.Print.Table(await call.Client.ListChannelShareLinksAsync(call.Get(_id), ct), ["ID", "EXPIRES", "URL", "NAME"], link =>
            [$"{link.Id}", $"{link.ExpiresAt:yyyy-MM-dd}", $"{link.Url}", link.Name]
        );

    private static async Task RevokeAsync(CommandCall call, CancellationToken ct)
    {
        await call.Client.RevokeShareLinkAsync(call.Get(_link), ct);
        call.Print.Result(new { id = call.Get(_link) }, "Revoked.");
    }

    private static async Task DeleteAsync(CommandCall call, CancellationToken ct)
    {
        await call.Client.DeleteChannelAsync(call.Get(_id), ct);
        call.Print.Result(new { id = call.Get(_id) }, "Deleted.");
    }

    private static Command Showing(
        string name,
        string description,
        Symbol[] inputs,
        Func<CommandCall, CancellationToken, Task<ChannelInfo>> run
    ) => CommandCall.Define(name, description, inputs, async (call, ct) =>
        {
            var channel = await run(call, ct);
            call.Print.Fields(
                channel,
                ("id", channel.Id),
                ("title", channel.Title),
                ("visibility", channel.Visibility),
                ("latency", channel.Latency),
                ("time zone", channel.TimeZone),
                ("recordings", channel.PrivateRecordings ? "private" : null),
                ("poster", channel.PosterUrl),
                ("broadcast", channel.Broadcast?.Status),
                ("refusal", channel.Refusal),
                ("rtmp", channel.PushUrl),
                ("rtmps", channel.PushUrls?.Rtmps),
                ("srt", channel.PushUrls?.Srt)
            );
        });
}
