using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.Progress;

/// <param name="Position">Where the player is, in seconds.</param>
/// <param name="Duration">The video's length in the player.</param>
/// <param name="Played">Up to 1,000 ranges that were played since the last report.</param>
/// <param name="Age">The seconds since the player has loaded it, by default 0. With the length, it tells which version was played.</param>
/// <param name="PlaylistId">The playlist in which it was opened.</param>
public sealed record ProgressRequest(double? Position, double? Duration, IReadOnlyList<PlayedRange>? Played, double? Age, Guid? PlaylistId);

/// <param name="IsFinished">Whether nine tenths of it were played.</param>
public sealed record PlayedBody(bool IsFinished);

/// <param name="IsOn">False also deletes the account's progress.</param>
[StrictBody]
public sealed record ProgressSwitch(bool? IsOn);

/// <param name="Position">Seconds into the current version. 0 if its file was replaced since.</param>
/// <param name="PlaylistId">The playlist in which it was last opened.</param>
public sealed record VideoProgress(Guid VideoId, double Position, bool IsFinished, Guid? PlaylistId, DateTimeOffset UpdatedAt);

/// <summary>A course whose teachers see which of its videos the caller finishes.</summary>
/// <param name="RequestId">Reports must name it.</param>
/// <param name="HasBegun">Whether the caller has played something there since they ask.</param>
/// <param name="Finished">The videos that they see as finished.</param>
public sealed record CompletionNotice(Guid PlaylistId, string Title, Guid RequestId, bool HasBegun, IReadOnlyList<Guid> Finished);

/// <param name="IsOffered">Whether this site keeps progress.</param>
/// <param name="IsOn">The account's own choice. Progress is kept if both are true.</param>
/// <param name="Videos">The last one played comes first.</param>
/// <param name="Completions">Only with `video_id` or `playlist_id`.</param>
/// <param name="Next">The value of `after` for the next page; absent on the last page.</param>
public sealed record ProgressBody(
    bool IsOffered,
    bool IsOn,
    IReadOnlyList<VideoProgress> Videos,
    IReadOnlyList<CompletionNotice> Completions,
    string? Next
);

/// <param name="RequestId">From `completions` in the caller's progress. Show the notice before you send it.</param>
/// <param name="Duration">The video's length in the player.</param>
/// <param name="Played">Up to 1,000 ranges that were played since the last report.</param>
/// <param name="Age">The seconds since the player has loaded it, by default 0.</param>
public sealed record CompletionReport(Guid? RequestId, double? Duration, IReadOnlyList<PlayedRange>? Played, double? Age);

public sealed record CourseLesson(Guid VideoId, string Title);

/// <param name="Name">From the class list if the caller manages that group, or else the name under which the person publishes.</param>
/// <param name="Finished">Ids of videos.</param>
public sealed record CourseLearner(Guid UserId, string? Name, string? Email, IReadOnlyList<Guid> Finished);

/// <param name="AskedAt">Absent unless the owner asks for completion.</param>
/// <param name="Lessons">In the playlist's order.</param>
/// <param name="Learners">By name: the members of groups that the caller manages, and others who have begun.</param>
/// <param name="Unnamed">The number of the others who have not begun.</param>
/// <param name="Next">The value of `after` for the next page; absent on the last page.</param>
public sealed record CompletionBody(
    DateTimeOffset? AskedAt,
    IReadOnlyList<CourseLesson> Lessons,
    IReadOnlyList<CourseLearner> Learners,
    int Unnamed,
    string? Next
);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(ProgressRequest))]
[JsonSerializable(typeof(PlayedBody))]
[JsonSerializable(typeof(ProgressSwitch))]
[JsonSerializable(typeof(ProgressBody))]
[JsonSerializable(typeof(CompletionReport))]
[JsonSerializable(typeof(CompletionBody))]
internal sealed partial class ProgressJson : JsonSerializerContext;
