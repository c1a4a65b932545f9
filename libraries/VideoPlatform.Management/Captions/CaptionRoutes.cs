using Lifecycle.Contracts.Captions;
using Lifecycle.Store.Captions;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Transcripts;
using VideoPlatform.Management.Jobs;
using VideoPlatform.Management.Limiting;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Captions;

/// <summary><c>/api/v1/videos/{videoId}/captions</c>: a video's tracks, for its editors. Viewers get them at <c>/stream</c>.</summary>
internal static class CaptionRoutes
{
    public static IServiceCollection AddCaptions(this IServiceCollection services)
    {
        services.AddValidatedOptions<TranscriptionOptions>(TranscriptionOptions.Section);
        return services
            .AddSingleton<CaptionStore>()
            .AddSingleton<CaptionJobs>()
            .AddSingleton<CaptionGaps>()
            .AddSingleton<SpokenMoments>()
            .AddSingleton<CaptionUploads>()
            .AddBodies(CaptionJson.Default);
    }

    public static void MapCaptions(this IEndpointRouteBuilder routes)
    {
        var tagged = routes.Tagged("Captions", "A video's caption tracks.");
        tagged.MapCaptionGaps();
        var captions = tagged.MapGroup("/api/v1/videos/{videoId}/captions").RequireAuthorization().AllowEditors();
        captions
            .MapGet("/", ListAsync)
            .Describe("listCaptions", "List a video's caption tracks")
            .Returns<CaptionsBody>(200, "All tracks, ordered by language.")
            .WithExample(
                """
                {"captions":[{"language":"en","label":"English","origin":"owner","cues":412,"updated_at":"2025-01-17T10:30:00Z",
                "needs_review":false}],"can_transcribe":true,"upcoming":[],"withheld":[],"descriptions":[],"upcoming_descriptions":[]}
                """
            );
        captions
            .MapGet("/{language}", GetAsync)
            .Describe("getCaptions", "A caption track as WebVTT")
            .Query<bool>("untrimmed", "`true` gives all cues of the file, with its times.")
            .Returns<string>(200, "The track.", mediaType: "text/vtt")
            .WithHeaders(Headers.ETag)
            .Fails(Problems.UnknownCaptions);
        captions
            .MapPut("/{language}", PutAsync)
            .TakesLargeBodies()
            .WithMetadata(new ReadsAnyCharsetAttribute())
            .Describe("putCaptions", "Add or replace a caption track")
            .Note("The body is SRT, WebVTT, ASS, SBV or TTML of at most 10 MB, with any Content-Type. A refusal keeps the old track.")
            .Note("A tag such as `en-x-describe` stores descriptions, which the player speaks, beside the captions of that language.")
            .Note("The language is a BCP 47 tag. Times are those of the video as it plays. The video need not be ready.")
            .Query("label", "The name in a player's menu. Default: the current one, or the language's name.")
            .Query<bool>("automatic", "`true` marks the track as automatic until it is corrected or approved.")
            .Query<bool>("screen", "`true` withholds the track if it looks like flight data. For files that no person has chosen.")
            .Reads(Parameters.IfMatch)
            .Takes(new BodyDoc("application/octet-stream"))
            .Returns<string>(200, "The track was replaced by this.", mediaType: "text/vtt")
            .WithHeaders(Headers.ETag)
            .Returns<string>(201, "The new track.", mediaType: "text/vtt")
            .WithHeaders(Headers.ETag)
            .Fails(
                Problems.UnreadableCaptions,
                Problems.CaptionConflict,
                Problems.PreconditionFailed,
                Problems.TooLarge,
                Problems.StorageQuotaExceeded
            );
        captions
            .MapPost("/clear", ClearAsync)
            .Describe("clearCaptions", "Delete all captions, and extract no subtitles from the video's present files")
            .Returns(204, "The video has no captions. Its descriptions stay.");
        captions
            .MapDelete("/{language}", DeleteAsync)
            .Describe("deleteCaptions", "Delete a caption track")
            .Note("The language is not extracted from the video's present files again.")
            .Returns(204, "The track was deleted.")
            .Fails(Problems.UnknownCaptions);
        captions
            .MapPost("/{language}/approve", ApproveAsync)
            .Describe("approveCaptions", "Mark a track as reviewed, or publish a withheld one")
            .Returns(204, "Viewers get the track, and it is not marked as automatic.")
            .Fails(Problems.UnknownCaptions);
        captions
            .MapPost("/{language}/transcribe", TranscribeAsync)
            .Describe("transcribeVideo", "Make automatic captions of what is spoken in this language")
            .Returns<JobBody>(202, "The new job, or the one that is already open.")
            .WithExample(
                """
                {"id":"01947210-5d20-7a8f-a1c4-6e9b30d2f585","video_id":"01947210-5d20-7a8f-a1c4-6e9b30d2f584","kind":"transcribe",
                "status":"queued","priority":3,"progress":0,"attempts":1,"depends_on":[],"created_at":"2025-01-17T10:30:00Z"}
                """
            )
            .Fails(Problems.NotReady, Problems.CaptionConflict, Problems.StorageQuotaExceeded);
    }

    private static async Task<IResult> ListAsync(
        ManagedVideo managed,
        CaptionStore captions,
        IOptions<TranscriptionOptions> options,
        CancellationToken ct
    )
    {
        var tracks = (await captions.ListAsync(managed.Video.Id, ct)).ToLookup(
            each => (each.IsServed, each.IsWithheld, each.Track.IsDescriptions),
            each => new CaptionBody(
                each.Track.Language,
                each.Track.Label,
                $"{each.Origin}".ToLowerInvariant(),
                each.Cues,
                each.UpdatedAt,
                each.NeedsReview
            )
        );
        return PlainJson.Answer(
            new CaptionsBody(
                [.. tracks[(true, false, false)]],
                options.Value.Endpoint is not null,
                [.. tracks[(false, false, false)]],
                [.. tracks[(true, true, false)]],
                [.. tracks[(true, false, true)]],
                [.. tracks[(false, false, true)]]
            ),
            CaptionJson.Default.CaptionsBody
        );
    }

    private static Task<IResult> GetAsync(
        [AsParameters] TrackRequest track,
        bool? untrimmed,
        CaptionStore captions,
        CancellationToken ct
    ) =>
        track.HandleAsync(
            async (video, language) =>
                await captions.FindAsync(video.Id, language, ct) is { } stored
                    ? new WebVttResult(untrimmed == true ? stored.Cues : stored.Cues.ShownIn(video.Range))
                    : Problems.UnknownCaptions.ToResult()
        );

    private static Task<IResult> PutAsync(
        [AsParameters] TrackRequest track,
        string? label,
        bool? automatic,
        bool? screen,
        HttpRequest request,
        CaptionUploads uploads,
        CaptionStore captions,
        CancellationToken ct
    ) =>
        track.HandleAsync(
            async (video, language) =>
            {
                var name = string.IsNullOrWhiteSpace(label) ? null : label.Trim();
                if (
                    name is not null
                    && (name.Length > CaptionTrack.MaxLabelChars || name.Any(each => char.IsControl(each) || each >= '\uFFFE'))
                )
                {
                    return Problems.InvalidField.ToResult($"label must be one line of at most {CaptionTrack.MaxLabelChars} characters.");
                }

                var isSmall = request.ContentLength <= CaptionUploads.SmallBytes;
                using var place = isSmall ? null : uploads.TryEnter($"{track.Caller.UserId}");
                if (!isSmall && place is null)
                {
                    return Problems.TooManyRequests.ToResult();
                }

                var (cues, refusal) = await uploads.ReadAsync(request, LanguageTags.Or(language, video.Fields.Language), ct);
                if (refusal is not null)
                {
                    return refusal;
                }

                var (outcome, shown) = await captions.PutAsync(
                    video.Id,
                    language,
                    name,
                    cues,
                    current => Matches(request, current),
                    ct,
                    new(
                        IsCorrection: request.Headers.IfMatch.Any(tag => tag != "*"),
                        automatic == true,
                        screen == true && !DescriptionTags.Matches(language)
                    )
                );
                return RefusalOf(outcome) ?? new WebVttResult(shown, outcome == CaptionOutcome.Created ? Status201Created : Status200OK);
            }
        );

    private static async Task<IResult> ClearAsync(ManagedVideo managed, CaptionStore captions, CancellationToken ct) =>
        RefusalOf(await captions.DeleteAsync(managed.Video.Id, language: null, ct)) ?? TypedResults.NoContent();

    private static Task<IResult> DeleteAsync([AsParameters] TrackRequest track, CaptionStore captions, CancellationToken ct) =>
        track.HandleAsync(
            async (video, language) => RefusalOf(await captions.DeleteAsync(video.Id, language, ct)) ?? TypedResults.NoContent()
        );

    private static Task<IResult> ApproveAsync([AsParameters] TrackRequest track, CaptionStore captions, CancellationToken ct) =>
        track.HandleAsync(
            async (video, language) => RefusalOf(await captions.ApproveAsync(video.Id, language, ct)) ?? TypedResults.NoContent()
        );

    private static Task<IResult> TranscribeAsync(
        [AsParameters] TrackRequest track,
        CaptionJobs captions,
        JobStore jobs,
        IOptions<TranscriptionOptions> options,
        CancellationToken ct
    ) =>
        track.HandleAsync(
            async (video, language) =>
            {
                if (options.Value.Endpoint is null)
                {
                    return Problems.CaptionConflict.ToResult("No transcription server is configured. An admin can set Transcription:Url.");
                }

                var (outcome, jobId) = await captions.TranscribeAsync(video.Id, language, ct);
                return RefusalOf(outcome)
                    ?? (
                        await jobs.FindAsync(jobId, ct) is { } job
                            ? (IResult)PlainJson.Answer(JobBody.Of(job), JobBodyJson.Default.JobBody, statusCode: Status202Accepted)
                            : Problems.UnknownVideo.ToResult()
                    );
            }
        );

    private static bool Matches(HttpRequest request, IEnumerable<Cue>? current) =>
        current is null
            ? request.Headers.IfMatch.Count == 0
            : Preconditions.Evaluate(request.Headers, new WebVttResult(current).ETag) == Status200OK;

    private static IResult? RefusalOf(CaptionOutcome outcome) =>
        outcome switch
        {
            CaptionOutcome.UnknownVideo => Problems.UnknownVideo.ToResult(),
            CaptionOutcome.UnknownTrack => Problems.UnknownCaptions.ToResult(),
            CaptionOutcome.Changed => Problems.PreconditionFailed.ToResult("The track has changed. Load it again, and repeat the change."),
            CaptionOutcome.TooLarge => Problems.TooLarge.ToResult("A track can have at most 30 MB as WebVTT."),
            CaptionOutcome.NotReady => Problems.NotReady.ToResult("Only a video that is ready can be transcribed."),
            CaptionOutcome.TooManyTracks => Problems.CaptionConflict.ToResult(
                $"A video can have at most {CaptionTrack.MaxPerVideo} tracks."
            ),
            CaptionOutcome.TrackExists => Problems.CaptionConflict.ToResult("This language already has captions. Delete them first."),
            CaptionOutcome.TrimUnfinished => Problems.CaptionConflict.ToResult(
                "The cues go beyond the video's end, and its trim is being changed. Send them again when that is finished."
            ),
            CaptionOutcome.NotSpeech => Problems.CaptionConflict.ToResult("Descriptions cannot be made from the audio."),
            CaptionOutcome.NoAudio => Problems.CaptionConflict.ToResult("The video has no audio."),
            CaptionOutcome.OtherJobOpen => Problems.CaptionConflict.ToResult(
                "Another language is being transcribed. Wait, or cancel its job."
            ),
            _ => null,
        };

    internal sealed record TrackRequest(ManagedVideo Managed, string Language, Caller Caller)
    {
        public async Task<IResult> HandleAsync(Func<VideoDetails, string, Task<IResult>> handle) =>
            LanguageTags.Normalize(Language) is { } tag
                ? await handle(Managed.Video, StoredAs(Managed.Video, tag))
                : Problems.InvalidField.ToResult("language must be a BCP 47 tag, such as en or pt-BR.");

        /// <summary>Earlier releases knew fewer languages, so a track can have the tag bul instead of bg.</summary>
        private string StoredAs(VideoDetails video, string tag) =>
            video
                .Captions.Select(track => track.Language)
                .Where(stored => LanguageTags.Normalize(stored) == tag)
                .MaxBy(stored => stored.Length == Language.Length)
            ?? tag;
    }
}
