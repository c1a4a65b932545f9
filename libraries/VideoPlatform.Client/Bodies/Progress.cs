namespace VideoPlatform.Client;

/// <param name="IsOffered">Whether the site keeps progress.</param>
/// <param name="IsOn">The account's own choice.</param>
/// <param name="Videos">The last one played comes first.</param>
/// <param name="Completions">The courses whose teachers see what the account finishes. Only for one video or playlist.</param>
public sealed record ProgressInfo(
    bool IsOffered,
    bool IsOn,
    IReadOnlyList<VideoProgressInfo> Videos,
    IReadOnlyList<CompletionNoticeInfo> Completions,
    string? Next
)
{
    [JsonIgnore]
    public bool IsKept => IsOffered && IsOn;
}

/// <param name="Position">Seconds.</param>
/// <param name="PlaylistId">The playlist in which it was last opened.</param>
public sealed record VideoProgressInfo(Guid VideoId, double Position, bool IsFinished, Guid? PlaylistId, DateTimeOffset UpdatedAt);

/// <param name="HasBegun">Whether the account has played something there since the teachers ask.</param>
public sealed record CompletionNoticeInfo(Guid PlaylistId, string Title, Guid RequestId, bool HasBegun, IReadOnlyList<Guid> Finished);

/// <summary>In the player's seconds.</summary>
public sealed record PlayedSpan(double Start, double End);

/// <param name="Duration">The video's length in the player.</param>
/// <param name="Played">What was played since the last report.</param>
/// <param name="Age">The seconds since the player has loaded the video.</param>
public sealed record PlayedReport(double Duration, IReadOnlyList<PlayedSpan> Played, double Age = 0);

public sealed record PlayedInfo(bool IsFinished);

/// <param name="AskedAt">Null unless the owner asks for completion.</param>
/// <param name="Unnamed">The number of learners who have not begun, and whose groups the caller does not manage.</param>
public sealed record CompletionInfo(
    DateTimeOffset? AskedAt,
    IReadOnlyList<LessonInfo> Lessons,
    IReadOnlyList<LearnerInfo> Learners,
    int Unnamed,
    string? Next
);

public sealed record LessonInfo(Guid VideoId, string Title);

/// <param name="Finished">Ids of videos.</param>
public sealed record LearnerInfo(Guid UserId, string? Name, string? Email, IReadOnlyList<Guid> Finished);
