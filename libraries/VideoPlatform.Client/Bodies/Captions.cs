namespace VideoPlatform.Client;

public sealed record CaptionAddress(string Language, string Label, string Url);

public sealed record CaptionInfo(string Language, string Label, string Origin, int Cues, DateTimeOffset UpdatedAt)
{
    /// <summary>Whether it is automatic or from a live encoder, and was neither approved nor corrected.</summary>
    public bool NeedsReview { get; init; }
}

public sealed record CaptionList(IReadOnlyList<CaptionInfo> Captions, bool CanTranscribe)
{
    /// <summary>The tracks of another file that is being processed.</summary>
    public IReadOnlyList<CaptionInfo> Upcoming { get; init; } = [];

    /// <summary>Tracks that look like flight data. Viewers get them only after an approval.</summary>
    public IReadOnlyList<CaptionInfo> Withheld { get; init; } = [];

    /// <summary>The tracks that the player speaks. The methods for captions take their tags, such as <c>en-x-describe</c>.</summary>
    public IReadOnlyList<CaptionInfo> Descriptions { get; init; } = [];

    public IReadOnlyList<CaptionInfo> UpcomingDescriptions { get; init; } = [];
}

/// <param name="Views">In the last 30 days.</param>
/// <param name="Reason">none, automatic, live or forced.</param>
/// <param name="Owner">Only for admins.</param>
public sealed record VideoNeedingCaptions(Guid Id, string? Title, string Visibility, long Views, string Reason, OwnerInfo? Owner);

public sealed record MomentInfo(double Start, string Language, string Text)
{
    /// <summary>True if the text stands on a slide.</summary>
    public bool? OnSlide { get; init; }
}
