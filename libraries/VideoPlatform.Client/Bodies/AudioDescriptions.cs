namespace VideoPlatform.Client;

/// <param name="Pending">Whether it has yet to pass its checks. Until then, viewers get the earlier one of its language.</param>
/// <param name="Status">ready, processing, failed or too_short.</param>
/// <param name="Start">With <paramref name="End"/>, the seconds of the video's untrimmed file that it describes.</param>
/// <param name="Progress">0 to 100.</param>
public sealed record AudioDescriptionInfo(
    string Language,
    bool Pending,
    string Status,
    long Size,
    string Sha256,
    DateTimeOffset CreatedAt,
    double Start,
    double? End = null,
    double? Progress = null,
    string? Reason = null,
    string? Filename = null
)
{
    /// <summary>The cuts that the video had when it was made.</summary>
    public IReadOnlyList<CutInfo> Cuts { get; init; } = [];
}
