using Lifecycle.Contracts.Jobs;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Workers;
using VideoPlatform.Management.Downloads;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Jobs;

/// <summary>Routes of <c>/api/v1/jobs</c> and <c>/api/v1/videos/{id}/transcode</c>. Other accounts' jobs are answered with 404.</summary>
internal static class JobRoutes
{
    private const string ConfigExample = """
        "resolution":"1080p","output_format":"mp4","codec":"libx264","bitrate":5000000,"preset":"medium"
        """;

    private const string Head = $$"""
        "id":"{{Example.Job}}","video_id":"{{Example.Video}}","kind":"transcode","priority":10,"depends_on":[],
        "created_at":"2025-01-17T09:55:00Z","config":{{{ConfigExample}}}
        """;

    private const string QueuedExample = $$"""{{{Head}},"status":"queued","progress":0,"attempts":0}""";

    private const string RunningExample =
        $$"""{{{Head}},"status":"processing","progress":45.5,"attempts":1,"worker_id":"worker-1","started_at":"2025-01-17T10:00:00Z"}""";

    private const string CompletedExample = $$"""
        {{{Head}},"status":"completed","progress":100,"attempts":1,"started_at":"2025-01-17T10:00:00Z","finished_at":"2025-01-17T10:30:00Z",
         "output":{"url":"/api/v1/jobs/{{Example.Job}}/output","content_type":"video/mp4","size":75312500,
                   "sha256":"2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae",
                   "duration":120.5,"width":1920,"height":1080,"video_codec":"h264","audio_codec":"aac"},
         "tasks":[{"kind":"plan","status":"done","progress":100,"attempt":1,
                   "started_at":"2025-01-17T10:00:00Z","finished_at":"2025-01-17T10:00:02Z"}]}
        """;

    private static readonly string _formats = string.Join(", ", TranscodeFormats.Codecs.Keys.Order(StringComparer.Ordinal));

    private static readonly string _codecs = string.Join(", ", TranscodeFormats.AllCodecs);

    public static IServiceCollection AddJobs(this IServiceCollection services) =>
        services.AddSingleton<DownloadConcurrencyLimit>().AddSingleton<DeadLetters>();

    public static void MapJobs(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged("Jobs", "The processing of uploaded videos, and transcodes on request.");
        routes
            .MapPost("/api/v1/videos/{videoId}/transcode", CreateAsync)
            .RequireAuthorization()
            .Describe("createJob", "Transcode a video")
            .Note($"All fields are optional. `output_format` is one of {_formats}; `codec` one of {_codecs},")
            .Note("if the format and the workers support it; `resolution` 2160p to 240p, never above the source;")
            .Note("`preset` ultrafast to veryslow; `priority` 0 to 10, where 10 runs first.")
            .Note("`dependsOn` is an alternative spelling of `depends_on`.")
            .Reads(Parameters.IdempotencyKey)
            .Takes<TranscodeRequest>($$"""{{{ConfigExample}},"priority":10}""", optional: true)
            .Returns<JobBody>(201, "The job.", QueuedExample)
            .Fails(Problems.MalformedHeader, Problems.StateConflict, Problems.TooManyJobs, Problems.IdempotencyReused)
            .Fails(Problems.StorageQuotaExceeded);
        var jobs = routes.MapGroup("/api/v1/jobs").RequireAuthorization();
        jobs.MapGet("/", ListAsync)
            .Describe("listJobs", "List the jobs of the account's videos; admins see all jobs")
            .Query("status", "Only jobs with this status.", [.. JobLifecycle.Table.Names])
            .Query<Guid>("videoId", "Only this video's jobs.")
            .Reads(Parameters.Paging)
            .Returns<JobsBody>(200, "A page of jobs.", $$"""{"jobs":[{{RunningExample}}],{{Example.Next}}}""");
        jobs.MapGet("/{jobId}", GetAsync).Describe("getJob", "A job with its tasks").Returns<JobBody>(200, "The job.", CompletedExample);
        jobs.MapDelete("/{jobId}", DeleteAsync)
            .Describe("deleteJob", "Delete an ended transcode job and its output")
            .Returns(204, "Removed.")
            .Fails(Problems.StateConflict);
        MapMove("cancel", JobTrigger.Cancelled, "Job cancelled", "Cancel a job and stop its running tasks");
        MapMove("pause", JobTrigger.Paused, "Job paused", "Pause a job; finished tasks are kept");
        MapMove("resume", JobTrigger.Resumed, "Job resumed", "Resume a paused job");
        jobs.MapOutput();
        routes.MapDeadLetters();

        void MapMove(string verb, JobTrigger trigger, string done, string summary) =>
            jobs.MapPost($"/{{jobId}}/{verb}", (string jobId, Caller caller, JobStore store, CancellationToken ct) =>
                    MoveAsync(jobId, caller, store, trigger, done, ct)
                )
                .Describe($"{verb}Job", summary)
                .Returns<MessageBody>(200, "The job is in the requested state.", $$"""{"message":"{{done}}"}""")
                .Fails(Problems.StateConflict);
    }

    /// <returns>The job, or <see langword="null"/> if it is unknown or not the caller's.</returns>
    internal static async Task<JobDetails?> FindAsync(string jobId, Caller caller, JobStore jobs, CancellationToken ct) =>
        Guid.TryParseExact(jobId, "D", out var id) && await jobs.FindAsync(id, ct) is { } job && caller.MayUse(job.OwnerId) ? job : null;

    private static async Task<IResult> CreateAsync(
        ManagedVideo managed,
        Caller caller,
        HttpRequest http,
        TranscodeRequest? request,
        JobStore jobs,
        WorkerRegistry workers,
        CancellationToken ct
    )
    {
        var video = managed.Video;
        if (TranscodeValidation.Read(request, await workers.EncodersAsync(ct), out var valid) is { } refusal)
        {
            return refusal;
        }

        if (!IdempotencyHeader.TryRead(http, out var key))
        {
            return Problems.MalformedHeader.ToResult(IdempotencyHeader.Rule);
        }

        NewJob job = new(
            JobKind.Transcode,
            Version: 0,
            JsonSerializer.Serialize(valid.Config, JobJson.Default.TranscodeConfig),
            valid.Priority,
            key
        );
        var (outcome, jobId) = await jobs.CreateAsync(video.Id, job, valid.DependsOn, caller.OnlyOwner, ct);
        return outcome switch
        {
            JobCreation.Created or JobCreation.Repeated => await jobs.FindAsync(jobId, ct) is { } made
                ? PlainJson.Answer(JobBody.Of(made), JobBodyJson.Default.JobBody, statusCode: Status201Created)
                : Problems.UnknownVideo.ToResult(), // deleted in between
            JobCreation.KeyReused => Problems.IdempotencyReused.ToResult(),
            JobCreation.TooMany => Problems.TooManyJobs.ToResult(
                $"A video can have at most {JobStore.MaxOpenPerVideo} unfinished jobs. Cancel one or wait until one ends."
            ),
            JobCreation.BadDependency => Problems.InvalidField.ToResult(
                "depends_on must contain only your own jobs that have neither failed nor been cancelled."
            ),
            _ => new ProblemResult(
                Problems.StateConflict,
                "A failed or deleted video cannot be transcoded.",
                state: VideoLifecycle.StatusOf(video.State)
            ),
        };
    }

    private static async Task<IResult> ListAsync(
        Caller caller,
        JobStore jobs,
        string? status,
        string? videoId,
        string? after,
        int? limit,
        CancellationToken ct
    )
    {
        if (Page.Read(after, limit, out var page) is { } refusal)
        {
            return refusal;
        }

        var state = status is null ? null : JobLifecycle.Table.Find(status);
        if (status is not null && state is null)
        {
            return Problems.InvalidField.ToResult($"status must be one of: {string.Join(", ", JobLifecycle.Table.Names)}.");
        }

        var video = Guid.Empty;
        if (videoId is not null && !Guid.TryParseExact(videoId, "D", out video))
        {
            return Problems.InvalidField.ToResult("videoId must be a video's id (a UUID).");
        }

        var (shown, next) = page.Cut(
            await jobs.ListAsync(caller.OnlyOwner, videoId is null ? null : video, state, page.Below, page.Asked, ct),
            job => job.Id
        );
        return PlainJson.Answer(new JobsBody([.. shown.Select(JobBody.Of)], next), JobBodyJson.Default.JobsBody);
    }

    private static async Task<IResult> GetAsync(string jobId, Caller caller, JobStore jobs, CancellationToken ct) =>
        await FindAsync(jobId, caller, jobs, ct) is { } job
            ? PlainJson.Answer(
                JobBody.Of(job) with
                {
                    Tasks = [.. (await jobs.TasksAsync(job.Id, ct)).Select(TaskBody.Of)],
                },
                JobBodyJson.Default.JobBody
            )
            : Problems.UnknownJob.ToResult();

    private static async Task<IResult> DeleteAsync(string jobId, Caller caller, JobStore jobs, CancellationToken ct)
    {
        if (await FindAsync(jobId, caller, jobs, ct) is not { } job)
        {
            return Problems.UnknownJob.ToResult();
        }

        var deletion = await jobs.DeleteAsync(job.Id, ct);
        return deletion.Outcome switch
        {
            TransitionOutcome.Moved => TypedResults.NoContent(),
            TransitionOutcome.Missing => Problems.UnknownJob.ToResult(),
            _ => Conflict("Only an ended transcode job can be deleted. Cancel it first.", deletion.State),
        };
    }

    /// <summary>Moves a job to another state. Repeating the request succeeds, because the job is already in the target state.</summary>
    private static async Task<IResult> MoveAsync(
        string jobId,
        Caller caller,
        JobStore jobs,
        JobTrigger trigger,
        string done,
        CancellationToken ct
    )
    {
        if (await FindAsync(jobId, caller, jobs, ct) is not { } job)
        {
            return Problems.UnknownJob.ToResult();
        }

        var move = await jobs.MoveAsync(job.Id, trigger, ct);
        return move.Outcome switch
        {
            TransitionOutcome.Moved or TransitionOutcome.AlreadyThere => PlainJson.Answer(
                new MessageBody(done),
                JobBodyJson.Default.MessageBody
            ),
            TransitionOutcome.Missing => Problems.UnknownJob.ToResult(),
            _ => Conflict($"The job is {JobLifecycle.Table.NameOf(move.State)}.", move.State),
        };
    }

    private static ProblemResult Conflict(string detail, JobState state) =>
        new(
            Problems.StateConflict,
            detail,
            state: JobLifecycle.Table.NameOf(state),
            allowed: [.. JobLifecycle.Table.AllowedIn(state).Select(WordOf).OfType<string>()]
        );

    /// <returns>The API's verb for a trigger, or <see langword="null"/> if clients cannot cause it.</returns>
    private static string? WordOf(JobTrigger trigger) =>
        trigger switch
        {
            JobTrigger.Paused => "pause",
            JobTrigger.Resumed => "resume",
            JobTrigger.Cancelled => "cancel",
            JobTrigger.Replayed => "retry",
            _ => null,
        };
}
