using System.Text;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;
using Lifecycle.Tests.Access;
using Lifecycle.Tests.Webhooks;
using VideoPlatform.Management.Downloads;

namespace Lifecycle.Tests.Delivery;

public sealed partial class DeliveryTests
{
    [Fact]
    public async Task Only_the_owner_gets_the_original_even_if_downloads_are_allowed()
    {
        var id = await PublishAsync("public");
        var path = $"/api/v1/videos/{id}/source";
        await apis.Store.Get<ObjectStore>().PutAsync(ObjectKeys.Source(id), new MemoryStream("0123456789"u8.ToArray()), Ct);
        await _owner.Http.ExpectAsync($"PATCH videos/{id}", new { allow_download = true }, "200");

        Assert.Equal("0123456789"u8.ToArray(), await DownloadAsync(_owner.Http, path, "Vorlesung ü.MKV"));

        await (await TestAccount.RegisterAsync(apis.Host, Ct)).Http.ExpectAsync($"GET {path}", null, "404 unknown-video");
        await apis.Host.Http.ExpectAsync($"GET {path}?token={await TokenAsync(id, new { download = true })}", null, "401 unauthorized");
    }

    [Fact]
    public async Task A_viewer_gets_the_MP4_only_while_the_owner_allows_it_and_the_video_can_be_watched()
    {
        var id = await PublishAsync("unlisted");
        var (path, viewer) = ($"/api/v1/videos/{id}/download", apis.Host.Http);
        await viewer.ExpectAsync($"GET {path}", null, "403 forbidden");
        Assert.False(
            (await viewer.ExpectAsync($"GET public/videos/{id}", null, "200")).GetProperty("playback").TryGetProperty("mp4", out _)
        );
        var own = await _owner.Http.GetByteArrayAsync(path, Ct);

        await _owner.Http.ExpectAsync($"PATCH videos/{id}", new { allow_download = true, title = "講義 1/2; \"50%\" 🎓" }, "200");
        var address = (await viewer.ExpectAsync($"GET public/videos/{id}", null, "200")).GetProperty("playback").Field("mp4");
        Assert.Equal(own, await DownloadAsync(viewer, address, "講義 1 2; 50% 🎓.mp4"));

        var member = (await TestAccount.RegisterAsync(apis.Host, Ct)).Http;
        await _owner.Http.ExpectAsync($"PATCH videos/{id}", new { visibility = "internal" }, "200");
        await viewer.ExpectAsync($"GET {path}", null, "404 unknown-video");
        await member.ExpectAsync($"HEAD {path}", null, "200");
        await _owner.Http.ExpectAsync($"PATCH videos/{id}", new { visibility = "private" }, "200");
        await member.ExpectAsync($"GET {path}", null, "404 unknown-video");
        var limited = $"{path}?token={await TokenAsync(id, new { max_height = 150 })}";
        var small = await viewer.GetByteArrayAsync(limited, Ct);
        Assert.Equal(await _owner.Http.GetByteArrayAsync($"{path}?max_height=120", Ct), small);
        Assert.InRange(small.Length, (await _owner.Http.GetByteArrayAsync($"{path}?max_height=0", Ct)).Length + 1, own.Length - 1);

        await _owner.Http.ExpectAsync($"PATCH videos/{id}", new { allow_download = false }, "200");
        await viewer.ExpectAsync($"GET {limited}", null, "403 forbidden");
        await _owner.Http.ExpectAsync($"DELETE videos/{id}", null, "204");
        await _owner.Http.ExpectAsync($"GET {path}", null, "404 unknown-video");
        await _owner.Http.ExpectAsync($"GET videos/{await apis.Store.UploadedAsync(_owner.Id)}/download", null, "409 not-ready");
    }

    [Fact]
    public void Any_title_gives_a_safe_file_name()
    {
        Assert.Equal(
            ["video.mp4", "_NUL.mp4", "a b.mp4"],
            ((string[])["..", "NUL", "a\r\n\u202eb"]).Select(title => DownloadNames.Of(title, ".mp4"))
        );
        var random = RunOrder.NewRandom();
        for (var i = 0; i < 500; i++)
        {
            var name = DownloadNames.Of(random.GetString("a .-/\\\"\r\n\0:ü講\ud83c\udf93", random.Next(300)), ".mp4");
            Assert.Matches("""^[^-. ][^/\\"\r\n\x00:]*\.mp4\z""", name);
            Assert.InRange(new UTF8Encoding(false, throwOnInvalidBytes: true).GetByteCount(name), 5, 205);
        }
    }

    /// <summary>Downloads a file, and checks its name, random ranges and conditions.</summary>
    private static async Task<byte[]> DownloadAsync(HttpClient client, string path, string name)
    {
        using var whole = await client.GetAsync(path, Ct);
        var (bytes, tag, disposition) = (
            await whole.Content.ReadAsByteArrayAsync(Ct),
            $"{whole.Headers.ETag}",
            whole.Content.Headers.ContentDisposition!
        );
        Assert.Equal(
            ("attachment", name, true),
            (disposition.DispositionType, disposition.FileNameStar, whole.Headers.CacheControl!.Private)
        );
        var random = RunOrder.NewRandom();
        foreach (var first in (int[])[1, bytes.Length - 1, random.Next(bytes.Length), random.Next(bytes.Length)])
        {
            var last = random.Next(first, bytes.Length);
            using var part = await client.SendAsync(HttpMethod.Get, path, ("Range", $"bytes={first}-{last}"), ("If-Range", tag));
            Assert.Equal(bytes[first..(last + 1)], await part.Content.ReadAsByteArrayAsync(Ct));
        }

        using var changed = await client.SendAsync(HttpMethod.Get, path, ("Range", "bytes=1-"), ("If-Range", "\"other\""));
        Assert.Equal(bytes.Length, changed.Content.Headers.ContentLength);
        using var beyond = await client.SendAsync(HttpMethod.Get, path, ("Range", $"bytes={bytes.Length}-"));
        await beyond.ProblemAsync(416, "range-not-satisfiable");
        return bytes;
    }
}
