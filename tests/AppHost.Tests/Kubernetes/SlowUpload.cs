using System.Buffers.Binary;
using System.Globalization;
using System.Net;

namespace AppHost.Tests.Kubernetes;

/// <summary>A tus upload of a private video in small steps. Any response but a success fails the test.</summary>
internal sealed class SlowUpload(HttpClient client, Uri address, byte[] file)
{
    private const int StepBytes = 4 << 10;
    private const int PaddingBytes = 16 << 20;

    private static readonly (string Name, string Value) _version = ("Tus-Resumable", "1.0.0");

    private int _offset;
    private string? _video;

    /// <summary>How often a connection broke. A stopping gateway can close an idle one just as a request is sent.</summary>
    public int Resumptions { get; private set; }

    /// <param name="clip">An MP4. A free box makes it long enough for half an hour of steps.</param>
    public static async Task<SlowUpload> BeginAsync(HttpClient client, byte[] clip)
    {
        byte[] file = [.. clip, 0, 0, 0, 0, .. "free"u8, .. new byte[PaddingBytes - 8]];
        BinaryPrimitives.WriteInt32BigEndian(file.AsSpan(clip.Length), PaddingBytes);
        var metadata = $"filename {Convert.ToBase64String("a.mp4"u8)},visibility {Convert.ToBase64String("private"u8)}";
        using var created = await client.SendAsync(
            HttpMethod.Post,
            "/files",
            _version,
            ("Upload-Length", $"{file.Length}"),
            ("Upload-Metadata", metadata)
        );
        Assert.Equal(HttpStatusCode.Created, created.StatusCode);
        return new(client, created.Headers.Location!, file);
    }

    public Task StepAsync() => SendAsync(StepBytes);

    /// <summary>Sends the rest, waits until the video is READY, and returns its playlist's address with a playback token.</summary>
    public async Task<Uri> FinishAsync()
    {
        await SendAsync(file.Length - _offset);
        await Poll.UntilAsync(
            () => client.GetStringAsync($"/video/{_video}/status", Ct),
            status => status.Contains("\"state\":\"READY\"", StringComparison.Ordinal),
            TimeSpan.FromMinutes(3),
            "READY"
        );
        var grant = await client.PostForJsonAsync($"/api/v1/videos/{_video}/playback-tokens", new { });
        return new(client.BaseAddress!, $"/stream/{_video}/manifest?token={grant.GetProperty("token")}");
    }

    private async Task SendAsync(int bytes)
    {
        using HttpRequestMessage request = new(HttpMethod.Patch, address)
        {
            Headers = { { _version.Name, _version.Value }, { "Upload-Offset", $"{_offset}" } },
            Content = new ByteArrayContent(file, _offset, bytes) { Headers = { ContentType = new("application/offset+octet-stream") } },
        };
        try
        {
            using var response = await client.SendAsync(request, Ct);
            Assert.True(response.IsSuccessStatusCode, $"PATCH: {response.StatusCode} {await response.Content.ReadAsStringAsync(Ct)}");
            (_offset, _video) = (_offset + bytes, response.Header("X-Video-Id"));
        }
        catch (HttpRequestException broken) when (broken.HttpRequestError != HttpRequestError.ConnectionError)
        {
            using var head = await client.SendAsync(HttpMethod.Head, $"{address}", _version);
            var stored = int.Parse(head.EnsureSuccessStatusCode().Header("Upload-Offset")!, CultureInfo.InvariantCulture);
            Assert.InRange(stored, _offset, _offset + bytes);
            (_offset, Resumptions) = (stored, Resumptions + 1);
        }
    }
}
