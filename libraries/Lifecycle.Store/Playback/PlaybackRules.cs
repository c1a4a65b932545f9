using System.Net;

namespace Lifecycle.Store.Playback;

/// <summary>The rules for a token's claims, once its signature has been verified.</summary>
public static class PlaybackRules
{
    public static readonly TimeSpan MaxLife = TimeSpan.FromDays(7);

    /// <summary>How far the clock of an owner's server may be ahead.</summary>
    private static readonly TimeSpan _clockSkew = TimeSpan.FromMinutes(1);

    private const string AnyBelow = "*.";

    /// <param name="viewer">The client's address.</param>
    /// <param name="referrer">The value of the <c>Referer</c> header.</param>
    public static bool Allow(this PlaybackClaims claims, AccessResource media, DateTimeOffset now, IPAddress? viewer, string? referrer)
    {
        var latest = (now + _clockSkew).ToUnixTimeSeconds();
        return claims.Sub is { } subject
            && (subject == media.Id || subject == media.StreamId || subject == media.ChannelId)
            && (claims.WhileInternal != true || media.Visibility == Visibility.Internal)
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
