namespace VideoPlatform.Client;

public sealed record AnalyticsInfo(
    ViewingInfo Total,
    IReadOnlyList<ViewingInfo> Days,
    IReadOnlyList<StartupInfo> Startup,
    RetentionInfo Retention,
    IReadOnlyList<int> Versions
);

public sealed record ViewingInfo(
    long Views,
    long EmbeddedViews,
    double WatchSeconds,
    long? AverageStartupMs,
    long Rebuffers,
    double RebufferRatio,
    DateOnly? Date
);

public sealed record StartupInfo(int? UpToMs, long Views);

public sealed record RetentionInfo(int Version, double? Duration, long Views, IReadOnlyList<long> Parts);

/// <param name="Videos">In the playlist's order.</param>
public sealed record PlaylistAnalyticsInfo(ViewingInfo Total, IReadOnlyList<ViewingInfo> Days, IReadOnlyList<VideoViewingInfo> Videos);

public sealed record VideoViewingInfo(Guid VideoId, string Title, ViewingInfo Total);
