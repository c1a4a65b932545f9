namespace Lifecycle.Store.Tasks;

/// <param name="Weight">Its share of the job's work, in any unit that all tasks of the job use.</param>
public sealed record PlannedTask(TaskKind Kind, int Ordinal, TaskTrigger Trigger, double Weight, int Slots);

/// <summary>The work that a plan creates: chunks, audio, and the task that joins them.</summary>
/// <param name="Chunks">The weight of each chunk. Without chunks and audio, the last task can start immediately.</param>
/// <param name="Audio">The weight of the audio task, or <see langword="null"/> if there is none.</param>
/// <param name="Slots">The worker slots that a chunk takes.</param>
/// <param name="Probe">The properties of the source, as JSON.</param>
public sealed record PlannedWork(IReadOnlyList<double> Chunks, double? Audio, int Slots = 1, string? Probe = null)
{
    /// <summary>
    /// Whether the first chunk lets the video be played early. It then precedes the audio, because the worker that made the plan has the
    /// source and claims the first task.
    /// </summary>
    public bool HasOpening { get; init; }

    /// <summary>ffmpeg's names of the encoders that a worker needs to claim a chunk.</summary>
    public IReadOnlyList<string> VideoEncoders { get; init; } = [];

    /// <summary>The same for the audio task.</summary>
    public IReadOnlyList<string> AudioEncoders { get; init; } = [];

    /// <summary>The joining task's share of the work, compared with the tasks that it joins.</summary>
    private const double FinalShare = 0.03;

    /// <summary>
    /// Audio comes early: it takes about as long as a chunk, and the job should not wait for it at the end. Of two tasks with the same
    /// ordinal, the audio is claimed first.
    /// </summary>
    internal IEnumerable<PlannedTask> Tasks =>
        [
            .. Audio is { } audio
                ? [new PlannedTask(TaskKind.Audio, HasOpening ? 3 : 1, TaskTrigger.Created, audio, 1)]
                : Array.Empty<PlannedTask>(),
            .. Chunks.Select((weight, chunk) => new PlannedTask(TaskKind.Chunk, chunk + 2, TaskTrigger.Created, weight, Slots)),
            Chunks.Count == 0 && Audio is null
                ? new(TaskKind.Finalize, 2, TaskTrigger.Created, 1, 1)
                : new(TaskKind.Finalize, Chunks.Count + 2, TaskTrigger.CreatedWaiting, FinalShare * (Chunks.Sum() + (Audio ?? 0)), 1),
        ];
}
