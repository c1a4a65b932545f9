using static VideoPlatform.Cli.Commands.SharedInputs;

namespace VideoPlatform.Cli.Commands;

internal static class ChannelCommands
{
    private static readonly Argument<string> _id = new("channel") { Description = "The channel's id" };
    private static readonly Argument<string> _title = new("title") { Description = "What viewers see" };
    private static readonly Option<string> _latency = new("--latency") { Description = "normal or low" };

    public static Command All()
    {
        var channels = CommandCall.Define("channels", "List and manage live channels", [], ListAsync);
        channels.Add(CommandCall.Define("list", "List your channels", [], ListAsync));
        channels.Add(
            Showing("create", "Create a channel", [_title, Visibility, _latency], (call, ct) =>
                call.Client.CreateChannelAsync(new(call.Get(_title), call.Get(Visibility), call.Get(_latency)), ct)
            )
        );
        channels.Add(Showing("show", "Show a channel with its key", [_id], (call, ct) => call.Client.GetChannelAsync(call.Get(_id), ct)));
        channels.Add(
            Showing("edit", "Change a channel", [_id, Title, Visibility, _latency], (call, ct) =>
                call.Client.UpdateChannelAsync(call.Get(_id), new(call.Get(Title), call.Get(Visibility), call.Get(_latency)), ct)
            )
        );
        channels.Add(Showing("rotate-key", "Replace the key", [_id], (call, ct) => call.Client.RotateChannelKeyAsync(call.Get(_id), ct)));
        channels.Add(Showing("end", "End the running broadcast", [_id], (call, ct) => call.Client.EndBroadcastAsync(call.Get(_id), ct)));
        channels.Add(CommandCall.Define("delete", "Delete a channel", [_id], DeleteAsync));
        return channels;
    }

    private static async Task ListAsync(CommandCall call, CancellationToken ct) =>
        call.Print.Table(await call.Client.ListChannelsAsync(ct), ["ID", "BROADCAST", "VISIBILITY", "TITLE"], channel =>
            [channel.Id, channel.Broadcast?.Status ?? "none", channel.Visibility, channel.Title]
        );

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
                ("broadcast", channel.Broadcast?.Status),
                ("refusal", channel.Refusal),
                ("rtmp", channel.PushUrl),
                ("rtmps", channel.PushUrls?.Rtmps),
                ("srt", channel.PushUrls?.Srt)
            );
        });
}
