using System.Net;

namespace Lifecycle.Store.Playback;

/// <summary>A private video or live stream, as its tokens name it.</summary>
/// <param name="OwnerId">The account whose keys sign the tokens. Null if there is none: then no token is valid.</param>
/// <param name="StreamId">The live stream whose recording the video is. Its tokens stay valid for the recording.</param>
public sealed record PrivateMedia(Guid? OwnerId, string Id, string? StreamId = null)
{
    /// <summary>SQL: what <see cref="Read"/> needs of video <c>v</c>.</summary>
    internal const string VideoSql = $"""
        case when v.visibility = 'private' then v.is_internal end, v.owner_id,
        (select array[s.id, {ChannelSql}] from streams s where s.video_id = v.id)
        """;

    /// <summary>SQL: the channel whose tokens open stream <c>s</c>. They open no rehearsal.</summary>
    internal const string ChannelSql = "case when not s.is_rehearsal then s.channel_id end";

    /// <summary>The channel whose tokens are valid too.</summary>
    public string? ChannelId { get; init; }

    /// <summary>Whether every account can get a token.</summary>
    public bool IsInternal { get; init; }

    /// <returns>Null if the video is not private.</returns>
    internal static PrivateMedia? Read(Guid videoId, NpgsqlDataReader row, int column) =>
        row.GetNullable<bool?>(column) is { } isInternal && row.GetNullable<string?[]>(column + 2) is var stream
            ? new(row.GetNullable<Guid?>(column + 1), $"{videoId}", stream?[0]) { IsInternal = isInternal, ChannelId = stream?[1] }
            : null;
}

/// <summary>What a valid token allows its bearer.</summary>
public sealed record PlaybackGrant(string Token, int? MaxHeight, bool MayDownload)
{
    /// <summary>The end of every address in a playlist, so that players need no knowledge of the token.</summary>
    public string Query => $"?token={Token}";

    public bool Allows(int width, int height) => MaxHeight is null || Math.Min(width, height) <= MaxHeight;
}

/// <summary>The rules for a token's claims, once its signature has been verified.</summary>
public static class PlaybackRules
{
    public static readonly TimeSpan MaxLife = TimeSpan.FromDays(7);

    /// <summary>How far the clock of an owner's server may be ahead.</summary>
    private static readonly TimeSpan _clockSkew = TimeSpan.FromMinutes(1);

    private const string AnyBelow = "*.";

    /// <param name="viewer">The client's address.</param>
    /// <param name="referrer">The value of the <c>Referer</c> header.</param>
    public static bool Allow(this PlaybackClaims claims, PrivateMedia media, DateTimeOffset now, IPAddress? viewer, string? referrer)
    {
        var latest = (now + _clockSkew).ToUnixTimeSeconds();
        return claims.Sub is { } subject
            && (subject == media.Id || subject == media.StreamId || subject == media.ChannelId)
            && (claims.WhileInternal != true || media.IsInternal)
            && claims.Exp > now.ToUnixTimeMilliseconds() / 1000.0
            && claims.Exp <= latest + MaxLife.TotalSeconds
            && (claims.Nbf is null || claims.Nbf <= latest)
            && (claims.Cidr is null || (viewer is not null && claims.Cidr.Any(network => Contains(network, viewer))))
            && (claims.Referrer is null || (HostOf(referrer) is { } host && claims.Referrer.Any(rule => Matches(rule, host))));
    }

    public static bool IsNetwork(string text) => IPNetwork.TryParse(text, out _) || IPAddress.TryParse(text, out _);

    public static bool IsHost(string text) =>
        Uri.CheckHostName(text.StartsWith(AnyBelow, StringComparison.Ordinal) ? text[AnyBelow.Length..] : text) != UriHostNameType.Unknown;

    private static bool Contains(string network, IPAddress viewer)
    {
        var address = viewer.IsIPv4MappedToIPv6 ? viewer.MapToIPv4() : viewer;
        return IPNetwork.TryParse(network, out var range)
            ? range.Contains(address)
            : IPAddress.TryParse(network, out var one) && one.Equals(address);
    }

    private static string? HostOf(string? referrer) => Uri.TryCreate(referrer, UriKind.Absolute, out var page) ? page.Host : null;

    private static bool Matches(string rule, string host) =>
        rule.StartsWith(AnyBelow, StringComparison.Ordinal)
            ? host.EndsWith(rule[1..], StringComparison.OrdinalIgnoreCase)
            : host.Equals(rule, StringComparison.OrdinalIgnoreCase);
}
