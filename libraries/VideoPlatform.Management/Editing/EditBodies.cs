using Lifecycle.Contracts.Media;
using Lifecycle.Store.Versions;
using VideoPlatform.Management.Jobs;
using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.Editing;

/// <summary>The part of the file to show, in seconds of the untrimmed video.</summary>
/// <param name="Start">Default: 0. Without `start` and `end`, both stay as they are.</param>
/// <param name="End">Exclusive. Default: the end of the file.</param>
/// <param name="RemoveOlder">Removes replaced versions and older transcode jobs as soon as the trim is served.</param>
/// <param name="Cuts">
/// Up to 100 stretches to leave out, which replace the present ones. Omitting the list keeps those, and an empty one undoes them. Cuts are
/// rounded to milliseconds and ordered, and are joined if they overlap or are less than 0.01 s apart. One outside `start` and `end` is kept
/// for a wider trim.
/// </param>
[StrictBody]
public sealed record TrimRequest(
    double? Start = null,
    double? End = null,
    bool? RemoveOlder = null,
    IReadOnlyList<CutRequest?>? Cuts = null
);

/// <param name="Start">In seconds of the untrimmed video, like `end`.</param>
/// <param name="Shown">Whether viewers and the search get its whole text. Otherwise they get none of it.</param>
public sealed record DividedCueBody(string Language, double Start, double End, string Text, bool Shown);

public sealed record DividedCuesBody(IReadOnlyList<DividedCueBody> Cues);

/// <param name="Time">The position in the video as viewers see it, in seconds.</param>
public sealed record PosterRequest(double? Time);

/// <param name="Status">processing, failed, current, or replaced: only viewers who have begun it still get it.</param>
/// <param name="Start">Where it begins in its file, in seconds.</param>
/// <param name="End">Where it ends there. Absent for the end of the file.</param>
/// <param name="Duration">Seconds. Present once it is published.</param>
/// <param name="SourceDuration">The same without a trim and cuts.</param>
/// <param name="KeptUntil">When a replaced version is removed.</param>
/// <param name="Job">With its progress or error. Absent once the version is published.</param>
public sealed record VersionBody(
    int Version,
    string Status,
    string? Filename,
    double Start,
    double? End,
    double? Duration,
    double? SourceDuration,
    DateTimeOffset CreatedAt,
    DateTimeOffset? KeptUntil,
    JobBody? Job
)
{
    /// <summary>Whether its audio is corrected. Absent if not.</summary>
    public bool? AudioCorrected { get; init; }

    /// <summary>What it leaves out of its file, in order. Absent if it has no cuts.</summary>
    public IReadOnlyList<SourceCut>? Cuts { get; init; }

    internal static VersionBody Of(VersionDetails version, JobBody? job, TimeSpan grace) =>
        new(
            version.Version,
            job?.Status == "failed" ? "failed"
                : version.JobId is not null ? "processing"
                : version.PlayedUntil is null ? "current"
                : "replaced",
            version.FileName,
            version.Range.Start,
            version.Range.End,
            Rounded(version.Seconds),
            Rounded(version.SourceSeconds),
            version.CreatedAt,
            version.PlayedUntil + grace,
            job
        )
        {
            AudioCorrected = version.CorrectsAudio ? true : null,
            Cuts = version.Range.Cuts.Count > 0 ? version.Range.Cuts : null,
        };

    private static double? Rounded(double? seconds) => seconds is { } known ? Math.Round(known, 3) : null;
}

/// <param name="Versions">Newest first.</param>
public sealed record VersionsBody(IReadOnlyList<VersionBody> Versions);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(TrimRequest))]
[JsonSerializable(typeof(DividedCuesBody))]
[JsonSerializable(typeof(RepairProgress))]
[JsonSerializable(typeof(PosterRequest))]
[JsonSerializable(typeof(VersionsBody))]
[JsonSerializable(typeof(OptimizationRequest))]
[JsonSerializable(typeof(OptimizationBody))]
internal sealed partial class EditJson : JsonSerializerContext;
