namespace VideoPlatform.Client;

public sealed partial class VideoPlatformClient
{
    public Task<IReadOnlyList<AudioDescriptionInfo>> ListAudioDescriptionsAsync(Guid videoId, CancellationToken ct = default) =>
        ListAsync<AudioDescriptionInfo>(new(Get, $"/api/v1/videos/{videoId}/audio-descriptions"), "audio_descriptions", ct);

    /// <summary>Adds or replaces an audio description. <see cref="WaitForAudioDescriptionAsync"/> reports whether it is usable.</summary>
    /// <param name="path">The complete mix, as long as the video or as its untrimmed file.</param>
    /// <param name="start">With <paramref name="end"/>, the trim that it was made for, if that is not the served one.</param>
    public Task PutAudioDescriptionAsync(
        Guid videoId,
        string language,
        string path,
        double? start = null,
        double? end = null,
        CancellationToken ct = default
    ) => PutAudioDescriptionAsync(videoId, language, path, new TrimEdit(start, end), ct);

    /// <summary>Does the same for a description that was made for another trim and other cuts than the served ones.</summary>
    public async Task PutAudioDescriptionAsync(Guid videoId, string language, string path, TrimEdit madeFor, CancellationToken ct = default)
    {
        using var file = File.OpenHandle(path);
        using FileRangeContent content = new(file, 0, RandomAccess.GetLength(file), settings.Timeout);
        var address = WithQuery(
            AudioDescriptionPath(videoId, language),
            new
            {
                filename = Path.GetFileName(path),
                start = madeFor.Start,
                end = madeFor.End,
                cuts = madeFor.Cuts is null ? null : CutInfo.ToQuery(madeFor.Cuts),
            }
        );
        await RunAsync(new(Put, address, content) { Timeout = TimeSpan.FromHours(2), Prepare = AskFirst }, ct);

        // A client that is still sending a large body does not see an early refusal.
        static void AskFirst(HttpRequestMessage message) =>
            message.Headers.ExpectContinue = message.Content!.Headers.ContentLength > 1 << 20;
    }

    /// <summary>Waits until the latest upload in a language is processed. Only the token limits the time.</summary>
    /// <exception cref="VideoPlatformException">It has failed, or was deleted.</exception>
    public async Task<AudioDescriptionInfo> WaitForAudioDescriptionAsync(Guid videoId, string language, CancellationToken ct = default)
    {
        var latest = await PollAsync(FindAsync, each => each?.Status == "processing", ct);
        return latest is { Status: not "failed" }
            ? latest
            : throw VideoPlatformException.Failed(latest?.Reason ?? $"The video has no audio description in {language}.");

        async Task<AudioDescriptionInfo?> FindAsync() =>
            (await ListAudioDescriptionsAsync(videoId, ct)).LastOrDefault(each =>
                each.Language.Equals(language, StringComparison.OrdinalIgnoreCase)
            );
    }

    /// <summary>Writes the file as it was uploaded. For the video's owner.</summary>
    public Task DownloadAudioDescriptionAsync(Guid videoId, string language, Stream to, CancellationToken ct = default) =>
        DownloadAsync(AudioDescriptionPath(videoId, language), to, null, ct);

    /// <param name="pending">Whether to delete only an upload that has not passed its checks.</param>
    public Task DeleteAudioDescriptionAsync(Guid videoId, string language, bool pending = false, CancellationToken ct = default) =>
        RunAsync(new(Delete, WithQuery(AudioDescriptionPath(videoId, language), new { pending })), ct);

    private static string AudioDescriptionPath(Guid videoId, string language) =>
        $"/api/v1/videos/{videoId}/audio-descriptions/{Segment(language)}";
}
