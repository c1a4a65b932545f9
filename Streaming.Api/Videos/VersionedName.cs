using System.Globalization;

namespace Streaming.Api.Videos;

/// <summary>The name of a playlist or segment, split into its version and the rest: <c>v2-720p</c>.</summary>
/// <param name="Version"><see langword="null"/> if it names none, like the playlists of a first version.</param>
internal readonly record struct VersionedName(int? Version, string Rest)
{
    /// <summary>Accepts one spelling of each number, so that a client cannot fill a cache with copies.</summary>
    public static VersionedName Parse(string name) =>
        name is ['v', >= '1' and <= '9', ..]
        && name.IndexOf('-') is > 0 and var end
        && int.TryParse(name.AsSpan(1, end - 1), NumberStyles.None, CultureInfo.InvariantCulture, out var version)
            ? new(version, name[(end + 1)..])
            : new(null, name);
}
