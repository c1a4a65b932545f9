namespace VideoPlatform.Client;

public sealed record RestreamInfo(Guid Id, string Name, string Url, bool Enabled, string Status, string? Error);

public sealed record RestreamList(IReadOnlyList<RestreamInfo> Restreams);

/// <param name="Whip">A path at the gateway. The stream's key is the bearer token.</param>
public sealed record PushUrls(string? Rtmps, string? Srt, string? Whip);
