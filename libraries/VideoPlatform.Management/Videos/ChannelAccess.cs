using Lifecycle.Store.Live;

namespace VideoPlatform.Management.Videos;

internal static class ChannelAccess
{
    /// <returns>The channel, or why the caller may not do this with it.</returns>
    public static async Task<(LiveChannel? Channel, ProblemResult? Refusal)> RequireAsync(
        this ChannelStore channels,
        string? id,
        Caller caller,
        AccessAction action,
        CancellationToken ct
    ) =>
        await channels.FindForAsync(id, Caller.PrincipalOf(caller), ct) is not var (channel, account)
            ? (null, Problems.UnknownChannel.ToResult())
        : account.Refuse(action, channel.Resource, Problems.UnknownChannel) is { } refusal ? (null, refusal)
        : (channel, null);
}
