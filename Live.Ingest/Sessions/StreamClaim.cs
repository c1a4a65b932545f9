using Lifecycle.Contracts.Live;
using Microsoft.AspNetCore.WebUtilities;

namespace Live.Ingest.Sessions;

/// <summary>A client's request to publish or play <c>NAME?key=KEY</c>. Other parameters are not passed on.</summary>
internal sealed class StreamClaim
{
    /// <summary>The only application.</summary>
    public const string Application = "live";

    private static readonly string[] _callbackFields = ["app", "call", "name"];

    public StreamClaim(bool publishes, string path)
    {
        var parts = path.Split('?', 2);
        Publishes = publishes;
        StreamId = Name = parts[0];
        var query = QueryHelpers.ParseQuery(parts.ElementAtOrDefault(1));
        WantsBacklog = query.ContainsKey("backlog");
        Key = !_callbackFields.Any(query.ContainsKey) && query.GetValueOrDefault("key") is [{ } key] ? key : "";
    }

    public bool Publishes { get; }

    /// <summary>Whether a player first gets what no other one has received, or a publisher relies on that instead of waiting.</summary>
    public bool WantsBacklog { get; }

    /// <summary>Must not be logged before Live.Api has accepted it: in a mistyped URL it contains the key.</summary>
    public string Name { get; }

    /// <summary>The same as <see cref="Name"/>, until Live.Api names a channel's broadcast.</summary>
    public string StreamId { get; set; }

    /// <summary>Set if Live.Api wants the push spooled.</summary>
    public PushTicket? Ticket { get; set; }

    /// <summary>Empty, and therefore refused, unless the query has exactly one key and no other field of the callbacks.</summary>
    public string Key { get; }

    /// <summary>Returns the claim to a channel's next broadcast, for a publisher that is sending and so cannot wait.</summary>
    public StreamClaim Renew() => new(Publishes, $"{Name}?key={Uri.EscapeDataString(Key)}&backlog=1");

    /// <summary>Accepts what encoders append to the application: a slash, Flash's default instance, or a query.</summary>
    public static bool IsApplication(string path) => path.Split('?')[0].TrimEnd('/') is Application or $"{Application}/_definst_";
}
