using Lifecycle.Contracts.Media;

namespace VideoPlatform.Management.AudioDescriptions;

/// <param name="Pending">Whether it has yet to pass its checks. Until then, viewers get the earlier one of its language.</param>
/// <param name="Status">ready, processing, failed, or too_short if the video shows more than it describes.</param>
/// <param name="Progress">0 to 100, while it is processing.</param>
/// <param name="Reason">Why viewers do not get it.</param>
/// <param name="Start">Where it begins in the video's untrimmed file, in seconds.</param>
/// <param name="End">Absent for the end of that file.</param>
public sealed record AudioDescriptionBody(
    string Language,
    bool Pending,
    string Status,
    double? Progress,
    string? Reason,
    string? Filename,
    long Size,
    string Sha256,
    double Start,
    double? End,
    DateTimeOffset CreatedAt
)
{
    /// <summary>The cuts that the video had when it was made. Absent if none.</summary>
    public IReadOnlyList<SourceCut>? Cuts { get; init; }

    internal static AudioDescriptionBody Of(AudioDescription stored) =>
        new(
            stored.Language,
            stored.IsPending,
            stored.Status,
            stored.Status == "processing" ? Math.Round(100 * stored.Progress) : null,
            stored.Status switch
            {
                "failed" => stored.Failure ?? "Its job was cancelled. Upload the file again.",
                "too_short" => "It was made for a trim, and the video now shows more. Upload a longer one, or return to that trim.",
                _ => null,
            },
            stored.FileName,
            stored.File.Bytes,
            stored.File.Sha256!,
            stored.Range.Start,
            stored.Range.End,
            stored.CreatedAt
        )
        {
            Cuts = stored.Range.Cuts.Count > 0 ? stored.Range.Cuts : null,
        };
}

public sealed record AudioDescriptionsBody(IReadOnlyList<AudioDescriptionBody> AudioDescriptions);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(AudioDescriptionsBody))]
internal sealed partial class AudioDescriptionJson : JsonSerializerContext;
