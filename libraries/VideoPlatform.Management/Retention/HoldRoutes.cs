using System.Security.Cryptography;
using System.Text;
using Lifecycle.Store.Objects;
using VideoPlatform.Management.Downloads;
using VideoPlatform.Management.Limiting;
using VideoPlatform.Management.Moderation;

namespace VideoPlatform.Management.Retention;

/// <summary>Admins' holds, which keep a video's files whatever else happens.</summary>
internal static class HoldRoutes
{
    private const string AnyContent = "application/octet-stream";

    private const string Sample = $$"""
        {"video_id":"{{Example.Video}}","title":"Oral exam","reason":"Appeal 2025/14","review_on":"2025-09-01","is_deleted":false,
         "files":["exam.mp4"]}
        """;

    public static void MapHolds(this IEndpointRouteBuilder routes)
    {
        var holds = routes.MapGroup("/api/v1/holds").RequireAuthorization(AccountAuthentication.AdminOnly);
        holds
            .MapGet("/", ListAsync)
            .Describe("listHolds", "List the held videos")
            .Query<bool>("due", "`true` lists only those whose day of review has come.")
            .Reads(Parameters.Paging)
            .Returns<HoldsBody>(200, "A page of holds.", $$"""{"holds":[{{Sample}}]}""");
        holds.MapGet("/{videoId}", GetAsync).Describe("getHold", "Get a video's hold").Returns<HoldBody>(200, "The hold.", Sample);
        holds
            .MapPut("/{videoId}", PlaceAsync)
            .Describe("placeHold", "Keep a video's files through rules, deletions, replacements and erasures")
            .Note("Its owner can still make it private or delete it. A video in the trash can be held too.")
            .Takes<HoldRequest>("""{"reason":"Appeal 2025/14","review_on":"2025-09-01"}""")
            .Returns<HoldBody>(200, "The hold.", Sample)
            .Fails(Problems.UpgradeUnfinished);
        holds
            .MapDelete("/{videoId}", ReleaseAsync)
            .Describe("releaseHold", "End a hold")
            .Returns(204, "Replaced files are removed, and so is a deleted video whose time in the trash is over.");
        holds
            .MapMethods("/{videoId}/files/{fileNumber}", [HttpMethods.Get, HttpMethods.Head], FileAsync)
            .IsDataPlane()
            .Describe("getHeldFile", "Download a file that a hold keeps")
            .ReturnsFile(AnyContent)
            .Fails(Problems.RangeNotSatisfiable);
    }

    private static async Task<IResult> ListAsync(HoldStore holds, bool? due, string? after, int? limit, CancellationToken ct)
    {
        if (Page.Read(after, limit, out var page) is { } refusal)
        {
            return refusal;
        }

        var (shown, next) = page.Cut(await holds.ListAsync(due == true, page, ct), hold => hold.VideoId);
        return PlainJson.Answer(new HoldsBody(shown, next), RetentionJson.Default.HoldsBody);
    }

    private static async Task<IResult> GetAsync(string videoId, HoldStore holds, CancellationToken ct) =>
        await holds.FindAsync(IdOf(videoId), ct) is { } hold
            ? PlainJson.Answer(hold, RetentionJson.Default.HoldBody)
            : Problems.UnknownVideo.ToResult();

    private static async Task<IResult> PlaceAsync(string videoId, HoldRequest request, HoldStore holds, CancellationToken ct) =>
        new ReasonRequest(request.Reason).Read() is not { } reason ? ReasonRequest.Refusal
        : request.ReviewOn is not { Year: >= 2000 and < 3000 } day
            ? Problems.InvalidField.ToResult("review_on must be a day, such as 2027-09-01.")
        : await holds.PlaceAsync(IdOf(videoId), reason, day, ct) ? await GetAsync(videoId, holds, ct)
        : Problems.UnknownVideo.ToResult();

    private static async Task<IResult> ReleaseAsync(string videoId, HoldStore holds, CancellationToken ct)
    {
        await holds.ReleaseAsync(IdOf(videoId), ct);
        return TypedResults.NoContent();
    }

    private static async Task<IResult> FileAsync(
        string videoId,
        string fileNumber,
        HoldStore holds,
        ObjectStore objects,
        CancellationToken ct
    ) =>
        ushort.TryParse(fileNumber, out var number)
        && await holds.FileAsync(IdOf(videoId), number, ct) is var (key, name)
        && await objects.SizeAsync(key, ct) is { } bytes
            ? new FileDownload(
                new ObjectReadStream(objects, key, bytes),
                AnyContent,
                DownloadNames.Of(name),
                Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(key)).AsSpan(0, 16))
            )
            : Problems.UnknownVideo.ToResult();

    private static Guid IdOf(string text) => Guid.TryParseExact(text, "D", out var id) ? id : Guid.Empty;
}
