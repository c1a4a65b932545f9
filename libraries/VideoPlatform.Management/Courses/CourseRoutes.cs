using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Courses;

/// <param name="Kind">playlist or channel.</param>
/// <param name="Url">The page on which it is watched.</param>
/// <param name="Author">Absent unless the owner has a display name.</param>
/// <param name="Role">viewer or editor, if a grant gives the caller access.</param>
public sealed record CourseBody(string Id, string Kind, string Title, string Url, Author? Author, string? Role)
{
    /// <summary>The number of its videos that are ready, and that the caller can watch through it.</summary>
    public int Lessons { get; init; }

    /// <summary>Of these, the other accounts' that were added in the last 7 days, and that the caller has not begun.</summary>
    public int NewLessons { get; init; }

    /// <summary>Of these, the ones that the caller has finished.</summary>
    public int Finished { get; init; }

    /// <summary>The address of a picture: the poster of a playlist's first video, or of a channel's last recording.</summary>
    public string? Cover { get; init; }

    /// <summary>Whether the caller is its owner or an editor.</summary>
    public bool Editable { get; init; }

    /// <summary>Whether a channel is on air.</summary>
    public bool IsLive { get; init; }

    internal static CourseBody Of(
        ListedCourse course,
        string kind,
        CourseSummary summary,
        Author? author,
        Caller? caller,
        HttpRequest request
    )
    {
        var url = $"{VideoAddresses.OriginOf(request)}/{(kind == "channel" ? "live" : "playlists")}/{course.Id}";
        return new(course.Id, kind, course.Title, url, author, course.Role?.Name())
        {
            Lessons = summary.Lessons,
            NewLessons = summary.NewLessons,
            Finished = summary.Finished,
            Cover = summary.Cover,
            Editable = course.Role == GrantRole.Editor || course.OwnerId == caller?.UserId,
            IsLive = summary.IsLive,
        };
    }
}

/// <param name="Courses">A page of playlists, newest first. The first page also has the newest 100 granted channels.</param>
/// <param name="Next">The value of `after` for the next page; absent on the last page.</param>
public sealed record CoursesBody(IReadOnlyList<CourseBody> Courses, string? Next);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(CoursesBody))]
internal sealed partial class CourseJson : JsonSerializerContext;

/// <summary><c>/api/v1/courses</c>: the playlists and channels that a viewer can find.</summary>
internal static class CourseRoutes
{
    public static IServiceCollection AddCourses(this IServiceCollection services) =>
        services
            .AddSingleton<CourseLists>()
            .AddSingleton<CourseIndex>()
            .AddSingleton<CourseSummaries>()
            .AddBodies(CourseJson.Default)
            .AddPeriodicService<CourseIndex>("index of course titles", TimeSpan.FromMinutes(1), (index, ct) => index.FillAsync(ct));

    public static void MapCourses(this IEndpointRouteBuilder routes) =>
        routes
            .Tagged("Courses", "The playlists and channels that a viewer can find.")
            .MapGet("/api/v1/courses", ListAsync)
            .AllowAnonymous()
            .Describe("listCourses", "List own, granted and public playlists, and granted channels")
            .Note("With a login's token, also internal playlists. An empty playlist is listed only for its owner and through a grant.")
            .Query("q", "Words in the title, as in a search for videos.")
            .Query("scope", "`mine` is what the account owns or has a grant for. Default: both.", ["mine", "others"])
            .Reads(Parameters.Paging)
            .Returns<CoursesBody>(200, "A page of courses.")
            .WithExample(
                $$"""
                {"courses":[{"id":"{{Example.Entry}}","kind":"playlist","title":"Biology 101","role":"viewer",
                             "lessons":12,"new_lessons":1,"finished":4,"editable":false,"is_live":false,
                             "url":"http://localhost:8080/playlists/{{Example.Entry}}"}]}
                """
            );

    private static async Task<IResult> ListAsync(
        string? q,
        string? scope,
        string? after,
        int? limit,
        Caller? caller,
        HttpRequest request,
        CourseLists courses,
        CourseSummaries summaries,
        AuthorStore authors,
        CancellationToken ct
    )
    {
        var invalid = VideoSearch.Read(q, out var words);
        if ((Page.Read(after, limit, out var page) ?? invalid) is { } refusal)
        {
            return refusal;
        }

        if (ScopeOf(scope) is not { } known)
        {
            return Problems.InvalidField.ToResult("scope must be mine or others.");
        }

        var (playlists, channels) = await courses.ListAsync(
            Caller.PrincipalOf(caller),
            new(known, words.Search),
            page.Below,
            page.Asked,
            ct
        );
        var (shown, next) = page.Cut(playlists, playlist => Guid.Parse(playlist.Id));
        var authorOf = await authors.FindAllAsync(shown.Concat(channels).Select(course => (Guid?)course.OwnerId), ct);
        var summaryOf = await summaries.ReadAsync(Caller.PrincipalOf(caller), shown, channels, request, ct);
        request.HttpContext.Response.Headers.CacheControl = "private, no-store";
        CoursesBody body = new([.. BodiesOf(channels, "channel"), .. BodiesOf(shown, "playlist")], next);
        return PlainJson.Answer(body, CourseJson.Default.CoursesBody);

        IEnumerable<CourseBody> BodiesOf(IEnumerable<ListedCourse> listed, string kind) =>
            listed.Select(course => CourseBody.Of(course, kind, summaryOf(course.Id), authorOf(course.OwnerId), caller, request));
    }

    private static CourseScope? ScopeOf(string? name) =>
        name switch
        {
            null or "" => CourseScope.All,
            "mine" => CourseScope.Mine,
            "others" => CourseScope.Others,
            _ => null,
        };
}
