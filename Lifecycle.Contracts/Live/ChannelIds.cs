using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;

namespace Lifecycle.Contracts.Live;

/// <summary>Channels share their addresses with streams. No stream's id has an underscore, so none can take a channel's place.</summary>
public static class ChannelIds
{
    private const string Prefix = "ch_";
    private const int Digits = 16;

    public static string New() => Prefix + RandomNumberGenerator.GetHexString(Digits, lowercase: true);

    public static bool IsValid([NotNullWhen(true)] string? id) =>
        id?.Length == Prefix.Length + Digits
        && id.StartsWith(Prefix, StringComparison.Ordinal)
        && id[Prefix.Length..].All(char.IsAsciiHexDigitLower);

    /// <returns>The address of a channel's poster, which changes with it, or <see langword="null"/> if it has none.</returns>
    public static string? PosterPath(string id, DateTime? changedAt) =>
        changedAt is { } at ? $"/api/v1/public/channels/{id}/poster?v={at.Ticks}" : null;

    public static bool IsChannelOrStream([NotNullWhen(true)] string? id) => IsValid(id) || StreamIds.IsValid(id);
}
