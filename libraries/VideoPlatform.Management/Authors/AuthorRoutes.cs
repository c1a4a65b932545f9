using System.Text.RegularExpressions;
using VideoPlatform.Management.Courses;
using VideoPlatform.Management.Playlists;
using VideoPlatform.Management.Requests;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Authors;

/// <param name="DisplayName">Up to 100 characters, and not an email address. Without one, the account has no public page.</param>
[StrictBody]
public sealed record ProfileBody([property: Field(FieldSyntax.Trimmed)] string? DisplayName);

public sealed record PlaylistSummary(Guid Id, string Title);

/// <param name="Playlists">The newest 100, on the first page only.</param>
/// <param name="Courses">The same playlists with their covers and numbers of lessons, and without their author.</param>
/// <param name="Next">The value of `after` for the next page of videos; absent on the last page.</param>
public sealed record AuthorBody(
    Guid Id,
    string DisplayName,
    IReadOnlyList<PlaylistSummary> Playlists,
    IReadOnlyList<CourseBody> Courses,
    IReadOnlyList<PublicVideoBody> Videos,
    string? Next
);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(ProfileBody))]
[JsonSerializable(typeof(AuthorBody))]
internal sealed partial class AuthorJson : JsonSerializerContext;

/// <summary>An account's display name, and its public page.</summary>
internal static partial class AuthorRoutes
{
    private const int MaxNameChars = 100;
    private const int MaxPlaylists = 100;
    private const string ProfileExample = """{"display_name":"Biology Department"}""";

    public static IServiceCollection AddAuthors(this IServiceCollection services) =>
        services.AddSingleton<AuthorStore>().AddBodies(AuthorJson.Default);

    public static void MapAuthors(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged("Authors", "The name under which an account publishes, and its public page.");
        var profile = routes.MapGroup("/api/v1/profile").RequireAuthorization();
        profile
            .MapGet("/", GetProfileAsync)
            .Describe("getProfile", "The account's display name")
            .Returns<ProfileBody>(200, "The profile.", ProfileExample);
        profile
            .MapPut("/", SetProfileAsync)
            .AllowViewers()
            .Describe("setProfile", "Set or remove the account's display name")
            .Takes<ProfileBody>(ProfileExample)
            .Returns<ProfileBody>(200, "The profile.", ProfileExample);
        routes
            .MapGet("/api/v1/public/authors/{userId}", GetAsync)
            .AllowAnonymous()
            .Describe("getAuthor", "The public playlists and videos of an account that has a display name")
            .Note("With a login's token, also the internal ones and those that grants open.")
            .Reads(Parameters.Paging)
            .Returns<AuthorBody>(200, "The author, and a page of videos.")
            .WithExample(
                $$"""
                {"id":"{{Example.User}}","display_name":"Biology Department",
                 "playlists":[{"id":"{{Example.Entry}}","title":"Biology 101"}],"videos":[],
                 "courses":[{"id":"{{Example.Entry}}","kind":"playlist","title":"Biology 101","lessons":12,"new_lessons":0,"finished":0,
                             "editable":false,"is_live":false,"url":"http://localhost:8080/playlists/{{Example.Entry}}"}]}
                """
            );
    }

    private static async Task<IResult> GetProfileAsync(Caller caller, AuthorStore authors, CancellationToken ct) =>
        PlainJson.Answer(new ProfileBody((await authors.FindAsync(caller.UserId, ct))?.DisplayName), AuthorJson.Default.ProfileBody);

    private static async Task<IResult> SetProfileAsync(ProfileBody body, Caller caller, AuthorStore authors, CancellationToken ct)
    {
        var name = string.IsNullOrEmpty(body.DisplayName) ? null : body.DisplayName;
        if (name is not null && (name.Length > MaxNameChars || !name.IsText()))
        {
            return Problems.InvalidField.ToResult($"display_name must have up to {MaxNameChars} characters, without control characters.");
        }

        if (name is not null && EmailAddress().IsMatch(name)) // a browser can fill it in unnoticed
        {
            return Problems.InvalidField.ToResult("The display name is public, so it must not contain an email address.");
        }

        await authors.SetNameAsync(caller.UserId, name, ct);
        return PlainJson.Answer(new ProfileBody(name), AuthorJson.Default.ProfileBody);
    }

    private static async Task<IResult> GetAsync(
        string userId,
        string? after,
        int? limit,
        Caller? caller,
        HttpRequest request,
        AuthorStore authors,
        PlaylistStore playlists,
        CourseLists courses,
        CourseSummaries summaries,
        VideoLists videos,
        ListTokens tokens,
        CancellationToken ct
    )
    {
        if (ListPage.Read(after, limit, null, out var page) is { } refusal)
        {
            return refusal;
        }

        if (!Guid.TryParseExact(userId, "D", out var id) || await authors.FindAsync(id, ct) is not { } author)
        {
            return Problems.UnknownUser.ToResult();
        }

        var visitor = Caller.VisitorOf(caller);
        VideoFilter all = new(id, VideoLifecycle.VisibleNames, page.Order);
        var listed = await videos.ListAsync(all.FindableBy(visitor) with { OwnerId = id }, page.After, page.Asked, ct);
        var granted = all.Among((await videos.GrantedAsync(visitor, ct)).Keys);
        var (shown, next) = page.Cut((await videos.AddGrantedAsync(listed, granted, visitor, page.After, page.Asked, ct)).Videos);
        var found = after is null ? await PlaylistsAsync(id, visitor, playlists, courses, ct) : [];
        var summaryOf = await summaries.ReadAsync(visitor, found, [], request, ct);
        AuthorBody body = new(
            id,
            author.DisplayName,
            [.. found.Select(each => new PlaylistSummary(Guid.Parse(each.Id), each.Title))],
            [.. found.Select(each => CourseBody.Of(each, "playlist", summaryOf(each.Id), null, caller, request))],
            PublicPlaylistRoutes.Watchable(shown, await tokens.SignAsync(visitor, shown, ct), request),
            next
        );
        request.HttpContext.Response.Headers.CacheControl = "private, no-store";
        return PlainJson.Answer(body, AuthorJson.Default.AuthorBody);
    }

    /// <summary>Authors see their own page as others do, without their private playlists.</summary>
    private static async Task<ListedCourse[]> PlaylistsAsync(
        Guid authorId,
        Principal visitor,
        PlaylistStore playlists,
        CourseLists courses,
        CancellationToken ct
    )
    {
        var listed = await playlists.ListAsync(authorId, visitor.Findable(), null, MaxPlaylists, ct);
        var (mine, _) = await courses.ListAsync(visitor, new(CourseScope.Mine, OwnerId: authorId), null, MaxPlaylists, ct);
        var open = listed.Select(each => new ListedCourse($"{each.Id}", each.Title, authorId, null));
        var both = mine.Where(each => each.Role is not null).UnionBy(open, each => each.Id, StringComparer.Ordinal);
        return [.. both.OrderByDescending(each => Guid.Parse(each.Id)).Take(MaxPlaylists)];
    }

    [GeneratedRegex(@"\S@\S+\.\S", RegexOptions.None, 1000)]
    private static partial Regex EmailAddress();
}
