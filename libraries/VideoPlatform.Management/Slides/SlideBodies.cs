using VideoPlatform.Management.Jobs;
using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.Slides;

/// <param name="Start">Seconds.</param>
/// <param name="Text">As it was recognised, in lines. The heading is the first.</param>
/// <param name="Approved">Whether viewers see it, and searches find it.</param>
public sealed record SlideBody(Guid Id, double Start, string Heading, string Text, bool Approved);

/// <param name="Status">Of the search in the served file: none, queued, processing, paused, failed or completed.</param>
/// <param name="CanFind">Whether a worker with Tesseract has run in the last ten minutes.</param>
/// <param name="Slides">In order, without those that are trimmed off.</param>
/// <param name="Job">With its progress or error. Absent once it is completed or cancelled.</param>
public sealed record SlidesBody(string Status, bool CanFind, IReadOnlyList<SlideBody> Slides, JobBody? Job);

/// <param name="Ids">The slides that a person has looked at: 1 to 300.</param>
[StrictBody]
public sealed record SlideApproval(IReadOnlyList<Guid>? Ids);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(SlidesBody))]
[JsonSerializable(typeof(SlideApproval))]
internal sealed partial class SlideJson : JsonSerializerContext;
