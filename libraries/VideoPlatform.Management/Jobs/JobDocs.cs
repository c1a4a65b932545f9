using Lifecycle.Contracts.Jobs;
using VideoPlatform.Management.OpenApi;
using static VideoPlatform.Management.OpenApi.BodyDoc;

namespace VideoPlatform.Management.Jobs;

public static class JobDocs
{
    private const string Config = """
        "resolution":"1080p","output_format":"mp4","codec":"libx264","bitrate":5000000,"preset":"medium"
        """;

    private const string Head = $$"""
        "id":"{{Example.Job}}","video_id":"{{Example.Video}}","kind":"transcode","priority":10,"depends_on":[],
        "created_at":"2025-01-17T09:55:00Z","config":{{{Config}}}
        """;

    private const string Queued = $$"""{{{Head}},"status":"queued","progress":0,"attempts":0}""";

    private const string Running =
        $$"""{{{Head}},"status":"processing","progress":45.5,"attempts":1,"worker_id":"worker-1","started_at":"2025-01-17T10:00:00Z"}""";

    private const string Completed = $$"""
        {{{Head}},"status":"completed","progress":100,"attempts":1,"started_at":"2025-01-17T10:00:00Z","finished_at":"2025-01-17T10:30:00Z",
         "output":{"url":"/api/v1/jobs/{{Example.Job}}/output","content_type":"video/mp4","size":75312500,
                   "sha256":"2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae",
                   "duration":120.5,"width":1920,"height":1080,"video_codec":"h264","audio_codec":"aac"},
         "tasks":[{"kind":"plan","status":"done","progress":100,"attempt":1,
                   "started_at":"2025-01-17T10:00:00Z","finished_at":"2025-01-17T10:00:02Z"}]}
        """;

    private static readonly string _formats = string.Join(", ", TranscodeFormats.Codecs.Keys.Order(StringComparer.Ordinal));

    private static readonly string _codecs = string.Join(", ", TranscodeFormats.AllCodecs);

    private static readonly OperationDoc _output = new(
        "GET",
        "/api/v1/jobs/{jobId}/output",
        "getOutput",
        "Download a job's output file; for HLS, the playlist",
        new(200, "The whole file.", Bytes("video/mp4"), Headers.ETag)
    )
    {
        Access = Access.Optional,
        IsDataPlane = true,
        Parameters =
        [
            Parameters.Query("token", "A playback token of the video that allows downloads. Replaces the credential."),
            Parameters.Range,
            Parameters.IfRange,
            Parameters.IfNoneMatch,
        ],
        Also =
        [
            new(206, "The requested range.", Bytes("video/mp4"), Headers.ETag, Headers.ContentRange),
            new(304, "The client's copy is current.", null, Headers.ETag),
        ],
        Problems = [Problems.NoOutput, Problems.RangeNotSatisfiable],
    };

    private static readonly OperationDoc _outputFile = _output with
    {
        Path = "/api/v1/jobs/{jobId}/output/{name}",
        Id = "getOutputFile",
        Summary = "Download a file that an HLS output's playlist refers to",
    };

    public static FeatureDoc Feature { get; } =
        new(
            "Jobs",
            "The processing of uploaded videos, and transcodes on request.",
            [
                new(
                    "POST",
                    "/api/v1/videos/{videoId}/transcode",
                    "createJob",
                    "Transcode a video",
                    new(201, "The job.", Json<JobBody>(Queued))
                )
                {
                    Description =
                        $"All fields are optional. `output_format` is one of {_formats}; `codec` one of {_codecs}, if the\n"
                        + "format and the workers support it; `resolution` 2160p to 240p, never above the source; "
                        + "`preset` ultrafast to veryslow; `priority` 0 to 10, where 10 runs first. "
                        + "`dependsOn` is an alternative spelling of `depends_on`.",
                    Parameters = [Parameters.IdempotencyKey],
                    IsRequestOptional = true,
                    Request = Json<TranscodeRequest>($$"""{{{Config}},"priority":10}"""),
                    Problems =
                    [
                        Problems.InvalidField,
                        Problems.MalformedHeader,
                        Problems.StateConflict,
                        Problems.TooManyJobs,
                        Problems.IdempotencyReused,
                    ],
                },
                new(
                    "GET",
                    "/api/v1/jobs",
                    "listJobs",
                    "List the jobs of the account's videos; admins see all jobs",
                    new(200, "A page of jobs.", Json<JobsBody>($$"""{"jobs":[{{Running}}],{{Example.Next}}}"""))
                )
                {
                    Parameters =
                    [
                        Parameters.Query("status", "Only jobs with this status.", [.. JobLifecycle.Table.Names]),
                        Parameters.Query("videoId", "Only this video's jobs.") with
                        {
                            Format = "uuid",
                        },
                        .. Parameters.Paging,
                    ],
                    Problems = [Problems.InvalidField],
                },
                new("GET", "/api/v1/jobs/{jobId}", "getJob", "A job with its tasks", new(200, "The job.", Json<JobBody>(Completed))),
                new("DELETE", "/api/v1/jobs/{jobId}", "deleteJob", "Delete an ended transcode job and its output", new(204, "Removed."))
                {
                    Problems = [Problems.StateConflict],
                },
                Move("cancel", "Cancel a job and stop its running tasks", "Job cancelled"),
                Move("pause", "Pause a job; finished tasks are kept", "Job paused"),
                Move("resume", "Resume a paused job", "Job resumed"),
                _output,
                _output.Head(),
                _outputFile,
                _outputFile.Head(),
            ]
        );

    private static OperationDoc Move(string verb, string summary, string done) =>
        new(
            "POST",
            $$"""/api/v1/jobs/{jobId}/{{verb}}""",
            $"{verb}Job",
            summary,
            new(200, "The job is in the requested state.", Json<MessageBody>($$"""{"message":"{{done}}"}"""))
        )
        {
            Problems = [Problems.StateConflict],
        };
}
