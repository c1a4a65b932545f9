using System.Net.Http.Json;
using Testing.Media;

namespace EndToEnd.Tests.Browser.Engines;

internal static class Lectures
{
    public const int Seconds = 8;

    /// <summary>Uploads a video with B-frames in two renditions, with English and German captions, and waits until it is ready.</summary>
    public static async Task<Guid> UploadAsync(Platform platform, Account owner, string title = "Lecture")
    {
        var video = await owner.Http.UploadAsync(await Flashes.MakeAsync("24", Seconds, "640x360"));
        using var named = await owner.Http.PatchAsJsonAsync($"/api/v1/videos/{video}", new { title, language = "de" }, Ct);
        named.EnsureSuccessStatusCode();
        foreach (var (language, text) in new[] { ("de", "Guten Morgen"), ("en", "Good morning") })
        {
            using StringContent file = new($"WEBVTT\n\n00:00.000 --> 00:0{Seconds}.000\n{text}\n");
            using var stored = await owner.Http.PutAsync($"/api/v1/videos/{video}/captions/{language}", file, Ct);
            stored.EnsureSuccessStatusCode();
        }

        await platform.EndsAsync(video, "READY");
        return video;
    }

    public static async Task MakePrivateAsync(Account owner, Guid video)
    {
        using var changed = await owner.Http.PatchAsJsonAsync($"/api/v1/videos/{video}", new { visibility = "private" }, Ct);
        changed.EnsureSuccessStatusCode();
    }
}
