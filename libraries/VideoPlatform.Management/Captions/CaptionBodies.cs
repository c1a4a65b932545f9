using System.Security.Cryptography;
using System.Text;
using Lifecycle.Contracts.Captions;

namespace VideoPlatform.Management.Captions;

/// <param name="Label">The name in a player's menu.</param>
/// <param name="Origin">owner, embedded (from the uploaded video) or automatic.</param>
/// <param name="Cues">Their number, including those that were trimmed off.</param>
/// <param name="NeedsReview">Whether it is automatic or from a live encoder, and was neither approved nor corrected.</param>
public sealed record CaptionBody(string Language, string Label, string Origin, int Cues, DateTimeOffset UpdatedAt, bool NeedsReview);

/// <param name="CanTranscribe">Whether the platform has a transcription server.</param>
/// <param name="Upcoming">The tracks of another file that is being processed.</param>
/// <param name="Withheld">Tracks that look like flight data. Viewers get them only after an approval.</param>
/// <param name="Descriptions">The tracks that the player speaks. Their tags end in `-x-describe`.</param>
public sealed record CaptionsBody(
    IReadOnlyList<CaptionBody> Captions,
    bool CanTranscribe,
    IReadOnlyList<CaptionBody> Upcoming,
    IReadOnlyList<CaptionBody> Withheld,
    IReadOnlyList<CaptionBody> Descriptions,
    IReadOnlyList<CaptionBody> UpcomingDescriptions
);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(CaptionsBody))]
[JsonSerializable(typeof(CaptionGapsBody))]
internal sealed partial class CaptionJson : JsonSerializerContext;

/// <summary>A track as WebVTT, with its ETag.</summary>
internal sealed class WebVttResult(IEnumerable<Cue> cues, int status = Status200OK) : IResult
{
    private readonly byte[] _bytes = Encoding.UTF8.GetBytes(WebVtt.Write(cues));

    public string ETag => $"\"{Convert.ToHexStringLower(SHA256.HashData(_bytes).AsSpan(0, 16))}\"";

    public Task ExecuteAsync(HttpContext httpContext)
    {
        httpContext.Response.Headers.ETag = ETag;
        httpContext.Response.Headers.CacheControl = "private, no-store";
        return TypedResults.Text(_bytes.AsSpan(), WebVtt.ContentType, status).ExecuteAsync(httpContext);
    }
}
