namespace Lifecycle.Contracts.Tasks;

/// <summary>
/// What a task can need beside its kind of job and its encoders. Workers of earlier releases do not list these, so they leave alone a task
/// that they would get wrong (ADR 64).
/// </summary>
public static class WorkerFeatures
{
    /// <summary>Repeats frames in a video that changes its size.</summary>
    public const string FittedFrames = "feature:fitted-frames";

    /// <summary>Applies a job's audio correction. The trigger <c>need_audio_correction</c> asks for it.</summary>
    public const string AudioCorrection = "feature:audio-correction";

    /// <summary>Encodes only the frames that change, and repeats them.</summary>
    public const string StillFrames = "feature:still-frames";

    /// <summary>Leaves out a job's cuts. The trigger <c>need_cuts</c> asks for it.</summary>
    public const string Cuts = "feature:cuts";

    public static IReadOnlyList<string> All { get; } = [FittedFrames, AudioCorrection, StillFrames, Cuts];
}
