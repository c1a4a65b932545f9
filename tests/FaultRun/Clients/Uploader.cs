using System.Net;
using System.Net.Http.Json;

namespace FaultRun.Clients;

/// <summary>Uploads by each protocol, and resumes as that protocol prescribes.</summary>
internal sealed class Uploader(Api api)
{
    private const int PatchBytes = 2_000_000;

    /// <returns>The id of the acknowledged video.</returns>
    public Task<string> UploadAsync(Protocol protocol, byte[] file) =>
        protocol switch
        {
            Protocol.Form => FormAsync(file, Guid.NewGuid().ToString()),
            Protocol.Parts => PartsAsync(file, Guid.NewGuid().ToString()),
            Protocol.Tus or Protocol.Recording => TusAsync(file, isRecording: protocol == Protocol.Recording),
            _ => throw new ArgumentOutOfRangeException(nameof(protocol)),
        };

    /// <param name="protocol">A resumable one.</param>
    /// <param name="fields">Of the upload token.</param>
    public async Task<string> UploadWithTokenAsync(Protocol protocol, byte[] file, object fields)
    {
        using var holder = api.WithToken(
            (await api.SendAsync(HttpMethod.Post, "/api/v1/upload-tokens", fields)).Expect(201).Field("token")
        );
        return await new Uploader(holder).UploadAsync(protocol, file);
    }

    private async Task<string> FormAsync(byte[] file, string key)
    {
        var reply = await api.SendAsync(() =>
            new(HttpMethod.Post, "/api/v1/videos/upload")
            {
                Headers = { { "Idempotency-Key", key } },
                Content = new MultipartFormDataContent(key) { { new SlowContent(file, "video/mp4"), "video", "clip.mp4" } },
            }
        );
        return reply.Expect(201).Field("id");
    }

    private async Task<string> PartsAsync(byte[] file, string key)
    {
        var session = await api.SendAsync(() =>
            new(HttpMethod.Post, "/api/v1/uploads/initiate")
            {
                Headers = { { "Idempotency-Key", key } },
                Content = JsonContent.Create(new { filename = "clip.mp4", total_size = file.Length }),
            }
        );
        var path = $"/api/v1/uploads/{session.Expect(200, 201).Field("id")}";
        for (var round = 1; ; round++)
        {
            foreach (var (index, part) in file.Chunk(int.Parse(session.Field("part_size"))).Index())
            {
                var reply = await api.SendAsync(() =>
                    new(HttpMethod.Put, $"{path}/parts/{index + 1}") { Content = new SlowContent(part, "application/octet-stream") }
                );
                reply.Expect(200);
            }

            // Only a completion that has failed may have cost the parts, and only once.
            var first = await api.TryAsync(new(HttpMethod.Post, $"{path}/complete"));
            var completed = first ?? await api.SendAsync(HttpMethod.Post, $"{path}/complete");
            if (first is not null || completed.Status != 409 || round > 1)
            {
                return completed.Expect(200).Field("id");
            }
        }
    }

    private async Task<string> TusAsync(byte[] file, bool isRecording, bool isRepeated = false)
    {
        (string, object) length = ("Upload-Length", file.Length);
        (string, object)[] begin = isRecording ? [("Upload-Defer-Length", 1), ("Upload-Metadata", "recording")] : [length];
        var created = await api.SendAsync(() => Tus(HttpMethod.Post, "/files", begin));
        var path = new Uri(api.Gateway, created.Expect(201).Headers.Location!).AbsolutePath;
        var (last, offset) = (created, 0);
        await Wait.ForAsync(path, async () =>
        {
            var isLast = offset + PatchBytes >= file.Length;
            var patch = Tus(
                HttpMethod.Patch,
                path,
                isRecording && isLast ? [("Upload-Offset", offset), length] : [("Upload-Offset", offset)]
            );
            patch.Content = new SlowContent(file[offset..Math.Min(file.Length, offset + PatchBytes)], "application/offset+octet-stream");
            last = await api.TryAsync(patch) is { Status: not 409 } reply
                ? reply.Expect(204)
                : (await api.SendAsync(() => Tus(HttpMethod.Head, path))).Expect(
                    isLast && !isRecording && !isRepeated ? [200, 404] : [200]
                );
            if (last.Status == 404)
            {
                return true; // only a completion that has failed may have cost a file's parts, and only once
            }

            var stored = int.Parse(last.Header("Upload-Offset")!);
            offset = stored >= offset ? stored : throw new InvalidDataException($"{path} went back from offset {offset} to {stored}.");
            return offset == file.Length && last.Header("Upload-Defer-Length") is null;
        });
        return last.Status == 404
            ? await TusAsync(file, isRecording, isRepeated: true)
            : last.Header("X-Video-Id") ?? throw new InvalidDataException($"{last.Request} reported all bytes, but no video.");
    }

    private static HttpRequestMessage Tus(HttpMethod method, string path, params (string Name, object Value)[] headers)
    {
        HttpRequestMessage request = new(method, path) { Headers = { { "Tus-Resumable", "1.0.0" } } };
        foreach (var (name, value) in headers)
        {
            request.Headers.Add(name, value.ToString());
        }

        return request;
    }

    /// <summary>Sends 2 MB a second, so that faults happen in the middle of bodies.</summary>
    private sealed class SlowContent : HttpContent
    {
        private const int StepBytes = 200_000;

        private readonly byte[] _bytes;

        public SlowContent(byte[] bytes, string type) => (_bytes, Headers.ContentType) = (bytes, new(type));

        protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) =>
            SerializeToStreamAsync(stream, context, CancellationToken.None);

        protected override async Task SerializeToStreamAsync(Stream stream, TransportContext? context, CancellationToken cancellationToken)
        {
            for (var at = 0; at < _bytes.Length; at += StepBytes)
            {
                await Wait.SecondsAsync(0.1);
                await stream.WriteAsync(_bytes.AsMemory(at, Math.Min(StepBytes, _bytes.Length - at)), cancellationToken);
            }
        }

        protected override bool TryComputeLength(out long length)
        {
            length = _bytes.Length;
            return true;
        }
    }
}
