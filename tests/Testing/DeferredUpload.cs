using System.Net;
using System.Text;
using Xunit;

namespace Testing;

/// <summary>A tus upload of unknown length, as its client knows it.</summary>
public sealed class DeferredUpload(SessionClient client, HttpResponseMessage created)
{
    public const string Recording = "recording";

    public string Path { get; } = created.Headers.Location!.OriginalString;

    public Guid Id => Guid.Parse(Path["/files/".Length..]);

    public Guid Video { get; } = Guid.Parse(created.Header("X-Video-Id") ?? $"{Guid.Empty}");

    public long Offset { get; private set; } = long.Parse(created.Header("Upload-Offset")!);

    public long Room { get; private set; } = long.Parse(created.Header("Upload-Room")!);

    /// <summary>The metadata of a recording that continues this one.</summary>
    public string Continued => $"{Recording},continues {Base64($"{Id}")}";

    public static string Base64(string text) => Convert.ToBase64String(Encoding.UTF8.GetBytes(text));

    public static Task<HttpResponseMessage> PostAsync(SessionClient client, string metadata, params (string, string)[] headers) =>
        client.TusAsync("POST", "/files", null, [("Upload-Defer-Length", "1"), ("Upload-Metadata", metadata), .. headers]);

    public static async Task<DeferredUpload> CreateAsync(
        SessionClient client,
        string metadata = "filename",
        params (string, string)[] headers
    )
    {
        using var created = await PostAsync(client, metadata, headers);
        Assert.True(created.StatusCode == HttpStatusCode.Created, await created.Content.ReadAsStringAsync(Ct));
        return new(client, created);
    }

    public async Task<HttpResponseMessage> TryAsync(byte[] bytes, params (string, string)[] headers)
    {
        var answer = await client.PatchAsync(Path, Offset, bytes, headers);
        Offset = long.Parse(answer.Header("Upload-Offset") ?? $"{Offset}");
        Room = long.Parse(answer.Header("Upload-Room") ?? $"{Room}");
        return answer;
    }

    public async Task SendAsync(byte[] bytes, params (string, string)[] headers)
    {
        var expected = Offset + bytes.Length;
        using var answer = await TryAsync(bytes, headers);
        Assert.True(answer.StatusCode == HttpStatusCode.NoContent, await answer.Content.ReadAsStringAsync(Ct));
        Assert.Equal(expected, Offset);
    }

    public Task EndAsync(params byte[] last) => SendAsync(last, ("Upload-Length", $"{Offset + last.Length}"));

    /// <returns>The status, Upload-Offset, and Upload-Length or "deferred".</returns>
    public async Task<string> HeadAsync()
    {
        using var head = await client.TusAsync("HEAD", Path, null);
        var deferred = head.Header("Upload-Defer-Length") == "1" ? "deferred" : "";
        return $"{(int)head.StatusCode} {head.Header("Upload-Offset")} {head.Header("Upload-Length")}{deferred}".Trim();
    }

    /// <summary>Lets the server end the recording now, and waits for that.</summary>
    public async Task AbandonAsync(TestStore store)
    {
        await store.ExecuteAsync("update upload_sessions set ends_at = now() where id = $1", Id);
        await Poll.UntilAsync(HeadAsync, head => head == $"200 {Offset} {Offset}", Timely.Within(30), "the recording's end");
    }

    public async Task<HttpStatusCode> DeleteAsync()
    {
        using var answer = await client.TusAsync("DELETE", Path, null);
        return answer.StatusCode;
    }
}
