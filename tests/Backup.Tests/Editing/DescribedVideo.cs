using Testing.Media;

namespace Backup.Tests.Editing;

/// <summary>A video that beeps at odd seconds, whose descriptions beep once.</summary>
internal sealed class DescribedVideo(Studio studio, Guid id)
{
    public const int Seconds = 14;

    public Guid Id => id;

    public static async Task<byte[]> FilmAsync() => await File.ReadAllBytesAsync(await Flashes.MakeAsync("24", Seconds, "160x90"), Ct);

    public static async Task<DescribedVideo> UploadAsync(Studio studio)
    {
        DescribedVideo video = new(studio, await Studio.SendFormAsync(studio.Owner, await FilmAsync(), "film.mp4"));
        await video.SettledAsync();
        return video;
    }

    public static Task<string> MixAsync(string format, int beepAt, int seconds = Seconds) =>
        Sources.ClipAsync(
            $"mix-{beepAt}-{seconds}",
            format,
            "",
            $"aevalsrc='between(t,{beepAt},{beepAt}.2)*sin(2*PI*800*t)/2':s=44100:d={seconds}",
            "-ac 2"
        );

    /// <summary>Sends a request as the owner, and waits for the jobs that follow.</summary>
    public async Task ChangeAsync(string route, int status, object? body = null)
    {
        await studio.CallAsync(id, route, status, body);
        await SettledAsync();
    }

    public async Task DescribeAsync(string path) =>
        await ChangeAsync("PUT /audio-descriptions/en", 202, await File.ReadAllBytesAsync(path, Ct));

    public Task SettledAsync() =>
        Poll.UntilAsync(
            () =>
                studio.Store.ScalarAsync<bool>("select bool_and(state not in ('queued', 'processing')) from jobs where video_id = $1", id),
            Timely.Within(60),
            "the video's jobs"
        );

    /// <returns>For example <c>ready, failed: The file has no audio.</c></returns>
    public async Task<string> StatusesAsync() =>
        string.Join(
            ", ",
            (await studio.CallAsync(id, "GET /audio-descriptions", 200))
                .GetProperty("audio_descriptions")
                .EnumerateArray()
                .Select(each => $"{each.GetProperty("status")}{(each.TryGetProperty("reason", out var reason) ? $": {reason}" : "")}")
        );

    /// <returns>The name of the served description's playlist, or <see langword="null"/>.</returns>
    public async Task<string?> TrackAsync() =>
        (
            await studio.Store.QueryAsync(
                """
                select 'v' || t.version || '-' || (rendition ->> 'name')
                from described_tracks t join videos v on v.id = video_id and v.version = t.version where v.id = $1
                """,
                row => row.GetString(0),
                id
            )
        ).SingleOrDefault();

    /// <summary>Checks with ffmpeg that the description beeps together with one of the video's flashes.</summary>
    public async Task BeepsAtAsync(double seconds)
    {
        Assert.StartsWith("ready", await StatusesAsync());
        await studio.StatusAsync(id, $"segment/{await TrackAsync()}-init.mp4", 200);
        var served = await HlsVideo.OpenAsync(new(studio.Viewer.BaseAddress!, $"/stream/{id}/manifest"));
        var (main, track) = (served.Audio.First(), Assert.Single(served.Audio, each => each.Attributes.ContainsKey("CHARACTERISTICS")));
        Assert.Equal(("English (audio description)", "NO"), (track.Attributes["NAME"], track.Attributes["DEFAULT"]));
        Assert.Equal(main.Segments.Select(each => each.Seconds), track.Segments.Select(each => each.Seconds), (a, b) =>
            Math.Abs(a - b) < 0.1
        );
        var (flashes, beeps) = await Flashes.MeasureAsync([.. served.Video.First().Input, .. track.Input]);
        Assert.Equal(seconds, Assert.Single(beeps), 0.03);
        Assert.Contains(flashes, flash => Math.Abs(flash - beeps[0]) < 0.03);
    }
}
