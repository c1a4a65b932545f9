using Lifecycle.Contracts.Tasks;

namespace Lifecycle.Contracts.Jobs;

/// <summary>Defines the kinds of jobs. docs/developing/development.md says how to add one.</summary>
/// <param name="name">Its name in the database and in the API.</param>
/// <param name="first">Plan, which creates the other tasks, or Finalize if that is the only one.</param>
public sealed class JobKind(string name, TaskKind first = TaskKind.Finalize)
{
    /// <summary>Makes a version of a video. Only this kind changes the video's state, to READY or FAILED.</summary>
    public static readonly JobKind Ingest = new("ingest", TaskKind.Plan);

    /// <summary>Makes one requested output file.</summary>
    public static readonly JobKind Transcode = new("transcode", TaskKind.Plan);

    /// <summary>Stores the video in ten-second pieces on the chunk store's nodes.</summary>
    public static readonly JobKind Distribute = new("distribute", TaskKind.Plan);

    /// <summary>Copies a READY version's segments to the chunk store's nodes (edge copy).</summary>
    public static readonly JobKind Edge = new("edge");

    /// <summary>Makes caption tracks of a source's embedded subtitles.</summary>
    public static readonly JobKind Subtitles = new("subtitles");

    /// <summary>Makes a caption track with a transcription server.</summary>
    public static readonly JobKind Transcribe = new("transcribe");

    /// <summary>Encodes an uploaded audio description for the served version.</summary>
    public static readonly JobKind Describe = new("describe");

    /// <summary>Makes a version with the same content in fewer bytes (ADR 56).</summary>
    public static readonly JobKind Optimize = new("optimize", TaskKind.Plan) { IsIdle = true, SendsWebhooks = false };

    /// <summary>Gives a version of an earlier release the timing that every browser plays (ADR 67).</summary>
    public static readonly JobKind Repair = new("repair", TaskKind.Plan) { IsIdle = true, SendsWebhooks = false };

    /// <summary>Checks a video's file, and makes a version with only the smallest rendition (ADR 85).</summary>
    public static readonly JobKind Archive = new("archive") { IsIdle = true, SendsWebhooks = false };

    /// <summary>Finds a video's slides, and reads their text (ADR 87).</summary>
    public static readonly JobKind Slides = new("slides") { IsIdle = true, SendsWebhooks = false };

    /// <summary>The kinds above.</summary>
    public static readonly IReadOnlyList<JobKind> All =
    [
        .. typeof(JobKind).GetFields().Where(each => each.FieldType == typeof(JobKind)).Select(each => (JobKind)each.GetValue(null)!),
    ];

    public string Name => name;

    public TaskKind FirstTask => first;

    /// <summary>Whether it runs only in slots that nothing else wants. It is then no backlog, and counts in no owner's share.</summary>
    public bool IsIdle { get; init; }

    /// <summary>Whether it sends the <c>job.*</c> webhooks. The owner's event stream reports every kind.</summary>
    public bool SendsWebhooks { get; init; } = true;

    /// <summary>What a worker must list to claim its tasks.</summary>
    public string Capability => $"job:{name}";

    /// <summary>Finds a kind. One that a later version has added has no handlers, so it can be shown and stopped, but not run.</summary>
    public static JobKind Of(string name) => All.FirstOrDefault(kind => kind.Name == name) ?? new(name);

    public override string ToString() => name;
}
