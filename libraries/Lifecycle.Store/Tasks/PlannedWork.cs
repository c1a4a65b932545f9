using Lifecycle.Contracts.Media;

namespace Lifecycle.Store.Tasks;

/// <param name="Weight">Its share of the job's work, in any unit that all tasks of the job use.</param>
public sealed record PlannedTask(TaskKind Kind, int Ordinal, TaskTrigger Trigger, double Weight, int Slots);

/// <summary>The work that a plan creates: chunks, audio, and the task that joins them.</summary>
/// <param name="Chunks">The weight of each chunk. Without chunks and audio, the last task can start immediately.</param>
/// <param name="Audio">The weight of all audio tasks, or <see langword="null"/> if there is none.</param>
/// <param name="Slots">The worker slots that a chunk takes.</param>
/// <param name="Probe">The properties of the source, as JSON.</param>
public sealed record PlannedWork(IReadOnlyList<double> Chunks, double? Audio, int Slots = 1, string? Probe = null)
{
    /// <summary>The place of each audio task among the chunks, whose ordinals begin at 2.</summary>
    public IReadOnlyList<int> AudioOrdinals { get; init; } = [1];

    /// <summary>Lets viewers ask for any segment before it is encoded.</summary>
    public VersionOutline? Outline { get; init; }

    /// <summary>ffmpeg's names of the encoders that a worker needs to claim a chunk.</summary>
    public IReadOnlyList<string> VideoEncoders { get; init; } = [];

    /// <summary>The same for the audio task.</summary>
    public IReadOnlyList<string> AudioEncoders { get; init; } = [];

    /// <summary>The <see cref="WorkerFeatures"/> that a worker needs to claim a chunk.</summary>
    public IReadOnlyList<string> VideoFeatures { get; init; } = [];

    /// <summary>The joining task's share of the work, compared with the tasks that it joins.</summary>
    private const double FinalShare = 0.03;

    /// <summary>
    /// Audio comes early: it takes about as long as a chunk, and the job should not wait for it at the end. Of two tasks with the same
    /// ordinal, the audio is claimed first.
    /// </summary>
    internal IEnumerable<PlannedTask> Tasks =>
        [
            .. Audio is { } audio
                ? AudioOrdinals.Select(ordinal => new PlannedTask(
                    TaskKind.Audio,
                    ordinal,
                    TaskTrigger.Created,
                    audio / AudioOrdinals.Count,
                    1
                ))
                : [],
            .. Chunks.Select((weight, chunk) => new PlannedTask(TaskKind.Chunk, chunk + 2, TaskTrigger.Created, weight, Slots)),
            Chunks.Count == 0 && Audio is null
                ? new(TaskKind.Finalize, 2, TaskTrigger.Created, 1, 1)
                : new(TaskKind.Finalize, Chunks.Count + 2, TaskTrigger.CreatedWaiting, FinalShare * (Chunks.Sum() + (Audio ?? 0)), 1),
        ];
}
