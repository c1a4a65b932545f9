using System.Globalization;
using Lifecycle.Contracts.Media;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Versions;
using VideoPlatform.Management.Jobs;
using VideoPlatform.Management.Requests;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Editing;

/// <summary>A video's <c>/trim</c>, <c>/audio-correction</c> and <c>/versions</c>. All respond with the list of versions.</summary>
internal sealed class VersionRoutes(VersionStore versions, AudioCorrections corrections, JobStore jobs, IOptions<VideoOptions> options)
{
    private const string Started = "The versions. The first is being made, unless the video is already as requested.";
    private const string ListExample = """
        {"versions":[{"version":2,"status":"current","filename":"talk.mp4","start":12.5,"end":600,"duration":582.5,
        "cuts":[{"start":60,"end":65}],"source_duration":640,"created_at":"2025-01-17T10:30:00Z","audio_corrected":true}]}
        """;

    public static void Map(RouteGroupBuilder video)
    {
        Problem[] refusals = [Problems.NotReady, Problems.EditConflict, Problems.StorageQuotaExceeded];
        video
            .MapGet("/versions", ListAsync)
            .AllowEditors()
            .Describe("listVersions", "List the served version, one that is being made, and replaced ones")
            .Returns<VersionsBody>(200, "The versions.", ListExample);
        video
            .MapPut("/trim", TrimAsync)
            .AllowEditors()
            .Describe("trimVideo", "Show only a part of the video's file, or cut from its middle")
            .Note(
                "The video stays ready and plays meanwhile. The file is kept whole, so a later trim can show more again. "
                    + "A frame remains if it is on screen at a time that remains. Audio fades out and in at each cut. "
                    + "The first cuts on a site get 409 while services of release 1.0.0 run."
            )
            .Takes<TrimRequest>("""{"start":12.5,"end":600,"cuts":[{"start":60,"end":65}]}""")
            .Returns<VersionsBody>(202, Started, ListExample)
            .Fails(refusals);
        video
            .MapDelete("/trim", UntrimAsync)
            .RefuseViewers()
            .AllowEditors()
            .Describe("untrimVideo", "Show the whole file again, without its trim and cuts")
            .Returns<VersionsBody>(202, Started, ListExample)
            .Fails([Problems.Forbidden, .. refusals]);
        video
            .MapPut("/audio-correction", CorrectAudioAsync)
            .AllowEditors()
            .Describe("correctAudio", "Correct a silent default track, and channels that cancel each other")
            .Note("It corrects what the warnings `default_audio_silent` and `audio_channels_cancel` report. The file is not changed.")
            .Returns<VersionsBody>(202, Started, ListExample)
            .Fails(refusals);
        video
            .MapDelete("/audio-correction", UndoAudioCorrectionAsync)
            .RefuseViewers()
            .AllowEditors()
            .Describe("undoAudioCorrection", "Play the audio as the file has it again")
            .Returns<VersionsBody>(202, Started, ListExample)
            .Fails([Problems.Forbidden, .. refusals]);
        video
            .MapPost("/versions/{version}/restore", RestoreAsync)
            .Describe("restoreVersion", "Publish the file, trim, cuts and audio of a replaced version again")
            .Returns<VersionsBody>(202, Started, ListExample)
            .Fails(refusals);
        video
            .MapDelete("/versions/{version}", RemoveAsync)
            .Describe("deleteVersion", "Cancel an unpublished version, or remove a replaced one now")
            .Returns<VersionsBody>(200, "The remaining versions. Caches drop a replaced one within 60 s.", ListExample)
            .Fails(Problems.NotReady, Problems.EditConflict);
    }

    private static Task<IResult> ListAsync(ManagedVideo managed, VersionRoutes routes, CancellationToken ct) =>
        routes.RunAsync(managed, Status200OK, (_, _) => Task.FromResult<ProblemResult?>(null), ct);

    private static Task<IResult> TrimAsync(ManagedVideo managed, TrimRequest request, VersionRoutes routes, CancellationToken ct)
    {
        RangeChange change = new(request.Start, request.End, CutRequest.Read(request.Cuts));
        return routes.RunAsync(
            managed,
            Status202Accepted,
            async (store, video) =>
                change is (null, null, null) or not (null or >= 0, null or >= 0, _)
                    ? Problems.InvalidField.ToResult("Send start, end or cuts, in seconds from 0.")
                : SourceCut.Check(change.Cuts ?? []) is { } fault ? Problems.InvalidField.ToResult(fault)
                : request.RemoveOlder == true && managed.Refuse(AccessAction.Manage) is { } refusal ? refusal
                : (await store.ChangeRangeAsync(video.Id, change, request.RemoveOlder == true, ct)).Refusal(),
            ct
        );
    }

    private static Task<IResult> UntrimAsync(ManagedVideo managed, VersionRoutes routes, CancellationToken ct) =>
        routes.RunAsync(
            managed,
            Status202Accepted,
            async (store, video) => (await store.TrimAsync(video.Id, SourceRange.Whole, removesOlder: false, ct)).Refusal(),
            ct
        );

    private static Task<IResult> CorrectAudioAsync(ManagedVideo managed, VersionRoutes routes, CancellationToken ct) =>
        routes.SetAudioAsync(managed, corrects: true, ct);

    private static Task<IResult> UndoAudioCorrectionAsync(ManagedVideo managed, VersionRoutes routes, CancellationToken ct) =>
        routes.SetAudioAsync(managed, corrects: false, ct);

    private static Task<IResult> RestoreAsync(ManagedVideo managed, string version, VersionRoutes routes, CancellationToken ct) =>
        routes.RunAsync(
            managed,
            Status202Accepted,
            async (store, video) => (await store.RestoreAsync(video.Id, NumberOf(version), ct)).Refusal(),
            ct
        );

    private static Task<IResult> RemoveAsync(ManagedVideo managed, string version, VersionRoutes routes, CancellationToken ct) =>
        routes.RunAsync(
            managed,
            Status200OK,
            async (store, video) =>
                NumberOf(version) == video.Version
                    ? Problems.EditConflict.ToResult("This is the current version. Restore another one, or delete the video.")
                    : (await store.RemoveAsync(video.Id, NumberOf(version), ct)).Refusal(),
            ct
        );

    private static int NumberOf(string version) =>
        int.TryParse(version, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : -1;

    private Task<IResult> SetAudioAsync(ManagedVideo managed, bool corrects, CancellationToken ct) =>
        RunAsync(managed, Status202Accepted, async (_, video) => (await corrections.SetAsync(video.Id, corrects, ct)).Refusal(), ct);

    private async Task<IResult> RunAsync(
        ManagedVideo managed,
        int status,
        Func<VersionStore, VideoDetails, Task<ProblemResult?>> change,
        CancellationToken ct
    )
    {
        var video = managed.Video;
        if (await change(versions, video) is { } refusal)
        {
            return refusal;
        }

        List<VersionBody> listed = [];
        foreach (var version in await versions.ListAsync(video.Id, ct))
        {
            var job = version.JobId is { } jobId && await jobs.FindAsync(jobId, ct) is { } found ? JobBody.Of(found) : null;
            listed.Add(VersionBody.Of(version, job, TimeSpan.FromHours(options.Value.OldVersionHours)));
        }

        return PlainJson.Answer(new VersionsBody(listed), EditJson.Default.VersionsBody, statusCode: status);
    }
}
