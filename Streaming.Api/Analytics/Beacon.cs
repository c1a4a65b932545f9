using System.Text.Json.Serialization;
using Lifecycle.Store.Analytics;

namespace Streaming.Api.Analytics;

/// <summary>What a player has seen since its last beacon. It has no id, so any replica can add it and none can follow a viewer.</summary>
/// <param name="StartupMs">From the request to play until the first frame, up to 120,000. Sent once: it counts the view.</param>
/// <param name="Embedded">Whether the player is on another site's page.</param>
/// <param name="WatchedMs">Time spent playing, up to 120,000.</param>
/// <param name="Rebuffers">Stops for lack of data, except after seeks; up to 100.</param>
/// <param name="RebufferMs">Their duration, up to 120,000.</param>
/// <param name="Parts">The hundredths of the video, 0 to 99, that this view has played for the first time.</param>
/// <param name="Version">As in the segments' addresses. Default: the served one.</param>
public sealed record Beacon(
    int? StartupMs = null,
    bool? Embedded = null,
    int? WatchedMs = null,
    int? Rebuffers = null,
    int? RebufferMs = null,
    IReadOnlyList<int>? Parts = null,
    int? Version = null
)
{
    internal const string Rule = "Times must be 0 to 120000 ms, rebuffers 0 to 100, parts 0 to 99, and version at least 1.";

    private const int MaxMs = 120_000;
    private const int MaxRebuffers = 100;

    internal bool IsValid() =>
        this
            is {
                StartupMs: null or (>= 0 and <= MaxMs),
                WatchedMs: null or (>= 0 and <= MaxMs),
                RebufferMs: null or (>= 0 and <= MaxMs),
                Rebuffers: null or (>= 0 and <= MaxRebuffers),
                Version: null or > 0
            }
        && (Parts ?? []).All(part => part is >= 0 and < ViewingCounts.PartCount);

    internal void AddTo(ViewingCounts counts)
    {
        if (StartupMs is { } startup)
        {
            var found = ViewingCounts.StartupBoundsMs.BinarySearch(startup);
            counts.Startups[found < 0 ? ~found : found]++;
            counts.StartupMs += startup;
            counts.Views++;
            counts.EmbeddedViews += Embedded == true ? 1 : 0;
        }

        counts.WatchedMs += WatchedMs ?? 0;
        counts.Rebuffers += Rebuffers ?? 0;
        counts.RebufferMs += RebufferMs ?? 0;
        foreach (var part in (Parts ?? []).Distinct())
        {
            counts.Parts[part]++;
        }
    }
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(Beacon))]
internal sealed partial class BeaconJson : JsonSerializerContext;
