using Lifecycle.Contracts.Media;
using Lifecycle.Store.Chapters;
using VideoPlatform.Management.Chapters;
using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.Videos;

/// <param name="Start">Seconds.</param>
/// <param name="Title">1 to 200 characters.</param>
public sealed record ChapterRequest(double? Start, string? Title);

/// <summary>Up to 200 chapters, in one of two forms.</summary>
/// <param name="Text">One chapter a line, such as `4:05 Questions`.</param>
public sealed record ChaptersRequest(IReadOnlyList<ChapterRequest?>? Chapters, string? Text);

/// <param name="Seconds">Is added to each timestamp of the description.</param>
/// <param name="Cuts">
/// The cuts that the timestamps were written for. With this list, even an empty one, `seconds` is the time in the file that 0:00 means.
/// </param>
public sealed record DescriptionShiftRequest(double? Seconds, IReadOnlyList<CutRequest?>? Cuts = null);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(ChaptersRequest))]
[JsonSerializable(typeof(ChaptersBody))]
[JsonSerializable(typeof(DescriptionShiftRequest))]
internal sealed partial class ChapterJson : JsonSerializerContext;

/// <summary><c>/api/v1/videos/{videoId}/chapters</c>.</summary>
internal static class ChapterRoutes
{
    private const string ListExample = """[{"start":0,"title":"Opening"},{"start":245,"title":"Questions"}]""";
    private const string BodyExample = $$"""{"chapters":{{ListExample}},"origin":"custom"}""";

    /// <summary>The limit until a video's duration is known.</summary>
    private const double MaxSeconds = 100 * 3600;

    public static IServiceCollection AddChapters(this IServiceCollection services) =>
        services.AddSingleton<ChapterStore>().AddSingleton<ChapterReader>().AddBodies(ChapterJson.Default);

    public static void MapChapters(this IEndpointRouteBuilder routes)
    {
        var chapters = routes
            .Tagged("Chapters", "Named parts of a video. Viewers get them with the public video.")
            .MapGroup("/api/v1/videos/{videoId}/chapters")
            .RequireAuthorization()
            .AllowEditors();
        chapters
            .MapGet("/", GetAsync)
            .Describe("getChapters", "A video's chapters, and where they come from")
            .Query<bool>("untrimmed", "`true` gives all chapters of the file, with its times.")
            .Returns<ChaptersBody>(200, "The chapters.", BodyExample);
        chapters
            .MapPut("/", SetAsync)
            .Describe("setChapters", "Set a video's chapters")
            .Note("They replace those of the description and the file. An empty list turns chapters off.")
            .Note("A video can have 200 chapters, with titles of 200 characters.")
            .Takes<ChaptersRequest>($$"""{"chapters":{{ListExample}}}""")
            .Returns<ChaptersBody>(200, "The chapters.", BodyExample);
        chapters
            .MapDelete("/", ResetAsync)
            .Describe("resetChapters", "Use the chapters of the description or the file again")
            .Returns(204, "The custom chapters were removed.");
        chapters
            .MapPut("/description-shift", ShiftAsync)
            .Describe("shiftDescription", "Move the description's timestamps without changing its text")
            .Note("A trim does this by itself. Changing a timestamp ends it.")
            .Takes<DescriptionShiftRequest>("""{"seconds":-12.5}""")
            .Returns(204, "The timestamps were moved.");
    }

    private static async Task<IResult> ShiftAsync(
        ManagedVideo managed,
        DescriptionShiftRequest request,
        ChapterStore store,
        CancellationToken ct
    ) =>
        request.Seconds is not (>= -MaxSeconds and <= MaxSeconds and double seconds)
            ? Problems.InvalidField.ToResult($"seconds must be between -{MaxSeconds} and {MaxSeconds}.")
        : SourceCut.Check(CutRequest.Read(request.Cuts) ?? []) is { } refusal ? Problems.InvalidField.ToResult(refusal)
        : await store.ShiftDescriptionAsync(managed.Video.Id, seconds, CutRequest.Read(request.Cuts), ct) ? TypedResults.NoContent()
        : Problems.UnknownVideo.ToResult();

    private static async Task<IResult> GetAsync(
        ManagedVideo managed,
        bool? untrimmed,
        HttpRequest http,
        ChapterReader reader,
        CancellationToken ct
    ) =>
        PlainJson.Answer(
            await reader.ReadAsync(managed.Video, VideoBody.Of(managed.Video, http).Duration, ct, untrimmed == true),
            ChapterJson.Default.ChaptersBody
        );

    private static async Task<IResult> SetAsync(
        ManagedVideo managed,
        ChaptersRequest request,
        HttpRequest http,
        ChapterStore store,
        ChapterReader reader,
        CancellationToken ct
    )
    {
        var video = managed.Video;
        var duration = VideoBody.Of(video, http).Duration;
        if (Read(request, duration > 0 ? duration.Value : MaxSeconds, out var chapters) is { } refusal)
        {
            return Problems.InvalidField.ToResult(refusal);
        }

        return await store.SetAsync(video.Id, VideoChapter.Normalize(chapters), ct)
            ? PlainJson.Answer(await reader.ReadAsync(video, duration, ct), ChapterJson.Default.ChaptersBody)
            : Problems.UnknownVideo.ToResult();
    }

    private static async Task<IResult> ResetAsync(ManagedVideo managed, ChapterStore store, CancellationToken ct) =>
        await store.SetAsync(managed.Video.Id, null, ct) ? TypedResults.NoContent() : Problems.UnknownVideo.ToResult();

    /// <returns>Why the request is refused, or <see langword="null"/>.</returns>
    private static string? Read(ChaptersRequest request, double duration, out List<VideoChapter> chapters)
    {
        chapters = [.. request.Chapters?.Select(each => new VideoChapter(each?.Start ?? -1, each?.Title?.Trim() ?? "")) ?? []];
        if ((request.Chapters is null) == (request.Text is null))
        {
            return "Send either chapters or text.";
        }

        if (request.Text is { } text && ChapterText.Read(text, out chapters) is { } line)
        {
            return $"Line {line} is not a chapter. Write a time and a title, such as 4:05 Questions.";
        }

        HashSet<double> starts = [];
        foreach (var (index, (start, title)) in chapters.Index())
        {
            var fault =
                index >= VideoChapter.MaxCount ? $"exceeds the limit of {VideoChapter.MaxCount} chapters"
                : title.Length is 0 or > VideoChapter.MaxTitleChars || !title.IsText()
                    ? $"needs a title of 1 to {VideoChapter.MaxTitleChars} characters, without control characters"
                : !(start >= 0 && start < duration) ? $"needs a start within the video's {duration:0.###} seconds"
                : !starts.Add(Math.Round(start, 3)) ? "has the same start as another one"
                : null;
            if (fault is not null)
            {
                return $"Chapter {index + 1} {fault}.";
            }
        }

        return null;
    }
}
