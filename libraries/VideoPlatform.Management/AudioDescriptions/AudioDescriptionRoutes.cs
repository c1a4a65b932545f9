using Lifecycle.Contracts.Captions;
using Lifecycle.Store.Objects;
using VideoPlatform.Management.Downloads;
using VideoPlatform.Management.Limiting;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.AudioDescriptions;

/// <summary>A video's <c>/audio-descriptions</c>, for its editors. Viewers get them as audio tracks at <c>/stream</c>.</summary>
internal static class AudioDescriptionRoutes
{
    private const string AnyContent = "application/octet-stream";

    private const string ListExample = """
        {"audio_descriptions":[{"language":"en","pending":true,"status":"processing","progress":40,"filename":"described.mp3",
         "size":9600417,"sha256":"9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08","start":0,
         "created_at":"2025-01-17T10:30:00Z"}]}
        """;

    public static IServiceCollection AddAudioDescriptions(this IServiceCollection services) =>
        services
            .AddSingleton<AudioDescriptionStore>()
            .AddSingleton<AudioDescriptionUploads>()
            .AddSingleton<AudioDescriptionReceiver>()
            .AddBodies(AudioDescriptionJson.Default);

    public static void MapAudioDescriptions(this IEndpointRouteBuilder routes)
    {
        var owners = routes
            .Tagged("Audio descriptions", "Further audio tracks, in which a narrator also says what is seen.")
            .MapGroup("/api/v1/videos/{videoId}/audio-descriptions")
            .RequireAuthorization();
        var editors = owners.MapGroup("").AllowEditors();
        editors
            .MapGet("/", (ManagedVideo managed, AudioDescriptionStore store, CancellationToken ct) =>
                ListAsync(managed, store, Status200OK, ct)
            )
            .Describe("listAudioDescriptions", "List a video's uploaded audio descriptions")
            .Returns<AudioDescriptionsBody>(200, "Those of the served file, ordered by language.", ListExample);
        editors
            .MapPut("/{language}", PutAsync)
            .TakesLargeBodies()
            .Describe("putAudioDescription", "Add or replace an audio description")
            .Note($"The body is the complete mix, as long as the video or as its untrimmed file. {AudioDescriptionReceiver.SizeRule}")
            .Note("Its length can differ by 5 s, or by 1 s if both lengths would fit and the start is trimmed.")
            .Note("The request needs a Content-Length, and can last 115 minutes. The file counts towards the quota, even if it fails.")
            .Query("filename", "For lists and downloads.")
            .Query<double>("start", "With `end`, the trim that it was made for, if that is not the served one.")
            .Query<double>("end", "In seconds of the untrimmed file.")
            .Query("cuts", "The cuts of that trim, such as `1.5-3,10-12.25`.")
            .Takes(new BodyDoc(AnyContent))
            .Returns<AudioDescriptionsBody>(202, "A job checks and encodes the file. The list shows the result.", ListExample)
            .Fails(
                Problems.InvalidField,
                Problems.EmptyFile,
                Problems.NotReady,
                Problems.EditConflict,
                Problems.TooLarge,
                Problems.StorageQuotaExceeded
            );
        editors
            .MapDelete("/{language}", DeleteAsync)
            .Describe("deleteAudioDescription", "Delete an audio description")
            .Query<bool>("pending", "`true` deletes only an upload that has not passed its checks.")
            .Returns(204, "It was deleted.")
            .Fails(Problems.UnknownAudioDescription);
        // Like the video's original, it can contain what a trim has cut off.
        owners
            .MapGet("/{language}", GetAsync)
            .IsDataPlane()
            .Describe("getAudioDescription", "Download an audio description as it was uploaded")
            .Note("Editors do not get it, because it can contain what was trimmed off.")
            .ReturnsFile(AnyContent)
            .Fails(Problems.UnknownAudioDescription, Problems.RangeNotSatisfiable);
    }

    private static async Task<IResult> ListAsync(ManagedVideo managed, AudioDescriptionStore store, int status, CancellationToken ct) =>
        PlainJson.Answer(
            new AudioDescriptionsBody([.. (await store.ListAsync(managed.Video.Id, ct)).Select(AudioDescriptionBody.Of)]),
            AudioDescriptionJson.Default.AudioDescriptionsBody,
            statusCode: status
        );

    private static async Task<IResult> PutAsync(
        ManagedVideo managed,
        [AsParameters] AudioDescriptionUpload upload,
        AudioDescriptionReceiver receiver,
        AudioDescriptionStore store,
        CancellationToken ct
    ) => await receiver.ReceiveAsync(managed.Video.Id, upload, ct) ?? await ListAsync(managed, store, Status202Accepted, ct);

    private static async Task<IResult> DeleteAsync(
        ManagedVideo managed,
        string language,
        bool? pending,
        AudioDescriptionStore store,
        CancellationToken ct
    ) =>
        LanguageTags.Normalize(language) is { } tag && await store.DeleteAsync(managed.Video.Id, tag, pending == true, ct)
            ? TypedResults.NoContent()
            : Problems.UnknownAudioDescription.ToResult();

    private static async Task<IResult> GetAsync(
        ManagedVideo managed,
        string language,
        AudioDescriptionStore store,
        ObjectStore objects,
        CancellationToken ct
    ) =>
        (await store.ListAsync(managed.Video.Id, ct)).FirstOrDefault(each => each.Language == LanguageTags.Normalize(language))
            is { File: var file } found
            ? new FileDownload(new ObjectReadStream(objects, file.Key, file.Bytes), AnyContent, found.FileName ?? "described", file.Sha256!)
            : Problems.UnknownAudioDescription.ToResult();
}
