namespace FaultRun.Clients;

/// <summary>Captions, replaces, trims and cuts new videos.</summary>
/// <remarks>
/// A request that timed out can still arrive after later ones, and must not undo them. So each language is written once, an upload
/// token replaces one file only, and the trim comes last.
/// </remarks>
internal sealed class Editor(Api api, Owner owner, History history, Random random)
{
    public async Task EditAsync(Clip[] clips)
    {
        var shuffled = clips.ToArray();
        random.Shuffle(shuffled);
        var video = await new Uploader(api).UploadAsync(Protocol.Form, shuffled[0].Bytes);
        history.Add(new Acknowledged(video, Protocol.Form, shuffled[0].Frames));
        await owner.FollowAsync(video, async () =>
        {
            await CaptionAsync(video, "en");
            await ReplaceAsync(video, shuffled[1]);
            await CaptionAsync(video, "de");
            await TrimAsync(video, shuffled[1]);
        });
    }

    private async Task CaptionAsync(string video, string language)
    {
        var text = $"Said in {language} of {video}";
        var file = $"1\n00:00:02,500 --> 00:00:03,500\n{text}\n"; // within every trim
        var path = $"{Owner.PathOf(video)}/captions/{language}";
        (await api.SendAsync(() => new(HttpMethod.Put, path) { Content = new StringContent(file) })).Expect(200, 201);
        history.Add(new Captioned(video, text));
    }

    private async Task ReplaceAsync(string video, Clip clip)
    {
        var protocol = random.Next(2) == 0 ? Protocol.Parts : Protocol.Tus;
        await new Uploader(api).UploadWithTokenAsync(protocol, clip.Bytes, new { replaces = video });
        await FollowAsync(new(video, EditKind.Replace, clip.FirstFrame, clip.Frames));
    }

    private async Task TrimAsync(string video, Clip clip)
    {
        var (start, end) = (random.Next(1, 2 * Clip.FramesPerSecond), clip.Frames - random.Next(1, Clip.FramesPerSecond));
        var range = new { start = (double)start / Clip.FramesPerSecond, end = (double)end / Clip.FramesPerSecond };
        (await api.SendAsync(HttpMethod.Put, $"{Owner.PathOf(video)}/trim", range)).Expect(202);
        await FollowAsync(new(video, EditKind.Trim, clip.FirstFrame + start, end - start));
    }

    /// <summary>Records a video, and cuts a part out of its middle.</summary>
    public async Task RecordAndCutAsync(Clip clip)
    {
        var video = await owner.UploadPrivateAsync(clip, Protocol.Recording);
        var (start, frames) = (random.Next(Clip.FramesPerSecond, clip.Frames / 2), random.Next(5, 2 * Clip.FramesPerSecond));
        var cut = new { start = (double)start / Clip.FramesPerSecond, end = (double)(start + frames) / Clip.FramesPerSecond };
        (await api.SendAsync(HttpMethod.Put, $"{Owner.PathOf(video)}/trim", new { cuts = new[] { cut } })).Expect(202);
        await FollowAsync(new(video, EditKind.Cut, clip.FirstFrame, clip.Frames - frames, clip.FirstFrame + start, frames));
    }

    private Task FollowAsync(Edited edit)
    {
        history.Add(edit);
        return owner.PlayNewestAsync(edit.Video);
    }
}
