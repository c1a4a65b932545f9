namespace VideoPlatform.Client;

public sealed record CaptionAddress(string Language, string Label, string Url);

public sealed record CaptionInfo(string Language, string Label, string Origin, int Cues, DateTimeOffset UpdatedAt);

public sealed record CaptionList(IReadOnlyList<CaptionInfo> Captions, bool CanTranscribe);

public sealed record MomentInfo(double Start, string Language, string Text);
