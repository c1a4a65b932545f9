namespace VideoPlatform.Client;

public sealed partial class VideoPlatformClient
{
    public Task<IReadOnlyList<CaptionInfo>> ListCaptionsAsync(Guid videoId, CancellationToken ct = default) =>
        ListAsync<CaptionInfo>(new(Get, $"/api/v1/videos/{videoId}/captions"), "captions", ct);

    /// <summary>Also gets the tracks that viewers do not get.</summary>
    public Task<CaptionList> GetCaptionListAsync(Guid videoId, CancellationToken ct = default) =>
        SendAsync<CaptionList>(new(Get, $"/api/v1/videos/{videoId}/captions"), ct);

    /// <summary>Adds or replaces a track, from SRT, WebVTT, ASS, SBV or TTML.</summary>
    public Task PutCaptionsAsync(Guid videoId, string language, byte[] file, string? label = null, CancellationToken ct = default) =>
        RunAsync(
            new(Put, WithQuery($"/api/v1/videos/{videoId}/captions/{Segment(language)}", new { label }), new ByteArrayContent(file)),
            ct
        );

    /// <summary>Does the same with a file that lay beside the video. It is withheld if it looks like flight data.</summary>
    /// <param name="automatic">Whether it comes from speech recognition, and has not been checked.</param>
    public Task AttachCaptionsAsync(
        Guid videoId,
        string language,
        byte[] file,
        string? label = null,
        bool automatic = false,
        CancellationToken ct = default
    )
    {
        var path = WithQuery($"/api/v1/videos/{videoId}/captions/{Segment(language)}?screen=true", new { label, automatic });
        return RunAsync(new(Put, path, new ByteArrayContent(file)), ct);
    }

    /// <summary>Removes a track's mark as automatic, or publishes a withheld one.</summary>
    public Task ApproveCaptionsAsync(Guid videoId, string language, CancellationToken ct = default) =>
        RunAsync(new(Post, $"/api/v1/videos/{videoId}/captions/{Segment(language)}/approve") { IsRepeatable = true }, ct);

    /// <summary>Stores timed text that the player speaks, as the track <c>LANGUAGE-x-describe</c>.</summary>
    public Task PutDescriptionsAsync(Guid videoId, string language, byte[] file, CancellationToken ct = default) =>
        PutCaptionsAsync(videoId, $"{language.Split("-x-")[0]}-x-describe", file, null, ct);

    /// <summary>Lists the videos without reviewed captions, the most watched first.</summary>
    /// <param name="owner">For admins, who otherwise get all accounts' videos: an id or email address.</param>
    public IAsyncEnumerable<VideoNeedingCaptions> ListVideosNeedingCaptionsAsync(string? owner = null, CancellationToken ct = default) =>
        PagesAsync<VideoNeedingCaptions>(WithQuery("/api/v1/captions/needed", new { owner }), "videos", ct);

    public Task DeleteCaptionsAsync(Guid videoId, string language, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/videos/{videoId}/captions/{Segment(language)}"), ct);

    /// <summary>Deletes all tracks. No subtitles are extracted from the video's present files any more.</summary>
    public Task ClearCaptionsAsync(Guid videoId, CancellationToken ct = default) =>
        RunAsync(new(Post, $"/api/v1/videos/{videoId}/captions/clear") { IsRepeatable = true }, ct);

    /// <summary>Writes a track with the cues that a trim hides, in the times of the whole file.</summary>
    public Task DownloadUntrimmedCaptionsAsync(Guid videoId, string language, Stream to, CancellationToken ct = default) =>
        DownloadWholeAsync($"/api/v1/videos/{videoId}/captions/{Segment(language)}?untrimmed=true", to, ct);

    public Task<Job> TranscribeAsync(Guid videoId, string language, CancellationToken ct = default) =>
        SendAsync<Job>(new(Post, $"/api/v1/videos/{videoId}/captions/{Segment(language)}/transcribe"), ct);

    public Task<ChapterList> GetChaptersAsync(Guid videoId, CancellationToken ct = default) =>
        SendAsync<ChapterList>(new(Get, $"/api/v1/videos/{videoId}/chapters"), ct);

    public Task<ChapterList> GetUntrimmedChaptersAsync(Guid videoId, CancellationToken ct = default) =>
        SendAsync<ChapterList>(new(Get, $"/api/v1/videos/{videoId}/chapters?untrimmed=true"), ct);

    /// <summary>Sets <see cref="ChapterList.DescriptionShift"/>.</summary>
    public Task ShiftDescriptionAsync(Guid videoId, double seconds, CancellationToken ct = default) =>
        RunAsync(new(Put, $"/api/v1/videos/{videoId}/chapters/description-shift", new { seconds }), ct);

    /// <summary>Says which version the description's timestamps were written for: where it began in the file, and its cuts.</summary>
    public Task ShiftDescriptionAsync(Guid videoId, double seconds, IReadOnlyList<CutInfo> cuts, CancellationToken ct = default) =>
        RunAsync(new(Put, $"/api/v1/videos/{videoId}/chapters/description-shift", new { seconds, cuts }), ct);

    public Task<ChapterList> SetChaptersAsync(Guid videoId, IReadOnlyList<ChapterInfo> chapters, CancellationToken ct = default) =>
        SendAsync<ChapterList>(new(Put, $"/api/v1/videos/{videoId}/chapters", new { chapters }), ct);

    public Task ResetChaptersAsync(Guid videoId, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/videos/{videoId}/chapters"), ct);

    public Task<Video> PutPosterAsync(Guid videoId, byte[] image, CancellationToken ct = default) =>
        SendAsync<Video>(new(Put, $"/api/v1/videos/{videoId}/poster", new ByteArrayContent(image)), ct);

    public Task<Video> ChoosePosterAsync(Guid videoId, double seconds, CancellationToken ct = default) =>
        SendAsync<Video>(new(Post, $"/api/v1/videos/{videoId}/poster", new { time = seconds }) { IsRepeatable = true }, ct);

    public Task ResetPosterAsync(Guid videoId, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/videos/{videoId}/poster"), ct);

    /// <summary>Starts a new version with other cuts, another trim, or both.</summary>
    public Task<IReadOnlyList<VersionInfo>> TrimAsync(Guid videoId, TrimEdit edit, CancellationToken ct = default) =>
        ListAsync<VersionInfo>(new(Put, $"/api/v1/videos/{videoId}/trim", edit), "versions", ct);

    /// <summary>Starts a new version, which keeps the cuts. Times are seconds of the untrimmed file.</summary>
    public Task<IReadOnlyList<VersionInfo>> TrimAsync(Guid videoId, double? start, double? end, CancellationToken ct = default) =>
        ListAsync<VersionInfo>(new(Put, $"/api/v1/videos/{videoId}/trim", new { start, end }), "versions", ct);

    /// <summary>Also removes replaced versions and older transcode jobs, as soon as the trim is served.</summary>
    public Task<IReadOnlyList<VersionInfo>> TrimAndRemoveOlderAsync(
        Guid videoId,
        double? start,
        double? end,
        CancellationToken ct = default
    ) =>
        ListAsync<VersionInfo>(
            new(
                Put,
                $"/api/v1/videos/{videoId}/trim",
                new
                {
                    start,
                    end,
                    removeOlder = true,
                }
            ),
            "versions",
            ct
        );

    /// <summary>Lists the cues that a trim would divide. Without times, the served trim counts.</summary>
    public Task<IReadOnlyList<DividedCue>> ListDividedCuesAsync(
        Guid videoId,
        double? start = null,
        double? end = null,
        CancellationToken ct = default
    ) => ListAsync<DividedCue>(new(Get, WithQuery($"/api/v1/videos/{videoId}/trim/cues", new { start, end })), "cues", ct);

    /// <summary>Lists the cues that an edit would divide.</summary>
    public Task<IReadOnlyList<DividedCue>> ListDividedCuesAsync(Guid videoId, TrimEdit edit, CancellationToken ct = default)
    {
        var (start, end, cuts) = (edit.Start, edit.End, edit.Cuts is null ? null : CutInfo.ToQuery(edit.Cuts));
        return ListAsync<DividedCue>(
            new(
                Get,
                WithQuery(
                    $"/api/v1/videos/{videoId}/trim/cues",
                    new
                    {
                        start,
                        end,
                        cuts,
                    }
                )
            ),
            "cues",
            ct
        );
    }

    /// <summary>Creates the upload token for a video's new file.</summary>
    /// <param name="removeOlder">Removes the old files, their versions and their transcode jobs as soon as the new one is served.</param>
    public Task<IssuedUploadToken> CreateReplacementTokenAsync(Guid videoId, bool removeOlder, CancellationToken ct = default) =>
        SendAsync<IssuedUploadToken>(new(Post, "/api/v1/upload-tokens", new { replaces = videoId, removeOlder }), ct);

    /// <summary>Says how far the videos of earlier releases are repaired. For admins.</summary>
    public Task<RepairInfo> GetRepairsAsync(CancellationToken ct = default) =>
        SendAsync<RepairInfo>(new(Get, "/api/v1/system/repairs"), ct);

    public Task UndoTrimAsync(Guid videoId, CancellationToken ct = default) => RunAsync(new(Delete, $"/api/v1/videos/{videoId}/trim"), ct);

    /// <summary>Starts a version without the faults that <see cref="VideoWarning.IsCorrectable"/> marks, if the video has any.</summary>
    public Task<IReadOnlyList<VersionInfo>> CorrectAudioAsync(Guid videoId, CancellationToken ct = default) =>
        ListAsync<VersionInfo>(new(Put, $"/api/v1/videos/{videoId}/audio-correction"), "versions", ct);

    /// <summary>Starts a version with the audio as the file has it, if it is corrected.</summary>
    public Task<IReadOnlyList<VersionInfo>> UndoAudioCorrectionAsync(Guid videoId, CancellationToken ct = default) =>
        ListAsync<VersionInfo>(new(Delete, $"/api/v1/videos/{videoId}/audio-correction"), "versions", ct);

    public Task<IReadOnlyList<VersionInfo>> ListVersionsAsync(Guid videoId, CancellationToken ct = default) =>
        ListAsync<VersionInfo>(new(Get, $"/api/v1/videos/{videoId}/versions"), "versions", ct);

    public Task DeleteVersionAsync(Guid videoId, int version, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/videos/{videoId}/versions/{version}"), ct);

    public Task<IReadOnlyList<VersionInfo>> RestoreVersionAsync(Guid videoId, int version, CancellationToken ct = default) =>
        ListAsync<VersionInfo>(new(Post, $"/api/v1/videos/{videoId}/versions/{version}/restore"), "versions", ct);

    public Task<OptimizationInfo> GetOptimizationAsync(Guid videoId, CancellationToken ct = default) =>
        SendAsync<OptimizationInfo>(new(Get, $"/api/v1/videos/{videoId}/optimization"), ct);

    public Task<OptimizationInfo> OptimizeAsync(Guid videoId, bool? normalizeLoudness = null, CancellationToken ct = default) =>
        SendAsync<OptimizationInfo>(new(Post, $"/api/v1/videos/{videoId}/optimization", new { normalizeLoudness }), ct);
}
