using Lifecycle.Contracts.Messaging;

namespace Live.Tests;

/// <summary>The events of live streams, as a ticketing system receives them.</summary>
internal static class StreamEvents
{
    extension(HeardEvent heard)
    {
        /// <summary>The stream's status, or the event's type if it has none.</summary>
        public string Name =>
            heard.Body.GetProperty("detail").TryGetProperty("status", out var status)
                ? status.GetString()!
                : heard.Body.GetProperty("detail-type").GetString()!;
    }

    public static Task<EventTap> TapAsync(this Servers servers) => EventTap.OpenAsync(servers.RabbitMQ, Topology.StreamEvents, "stream.#");

    public static List<HeardEvent> Of(this EventTap tap, string streamId) => tap.All.Of(streamId);

    public static List<HeardEvent> Of(this IEnumerable<HeardEvent> events, string streamId) =>
        [.. events.Where(heard => heard.Body.GetProperty("detail").GetProperty("streamId").GetString() == streamId)];

    /// <summary>Waits for exactly these events. Each can arrive more than once, but with the same message id.</summary>
    public static async Task<List<HeardEvent>> HearsAsync(this EventTap tap, string streamId, params string[] names)
    {
        await Poll.UntilAsync(
            () => string.Join(' ', tap.Of(streamId).Select(heard => heard.Name).Distinct(StringComparer.Ordinal)),
            seen => names.All(name => seen.Split(' ').Contains(name)),
            StreamRows.Within,
            $"the events {string.Join(' ', names)} of {streamId}"
        );
        var heard = tap.Of(streamId);
        Assert.Equal(names.Order(StringComparer.Ordinal), heard.Select(each => each.Name).Order(StringComparer.Ordinal));
        return heard;
    }
}
