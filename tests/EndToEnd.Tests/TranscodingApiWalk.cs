using System.Text.Json;
using Testing.Media;

namespace EndToEnd.Tests;

/// <summary>
/// Runs the Transcoding API's "Complete Workflow Example (cURL)". Only host and port differ, and a loop uploads all parts.
/// </summary>
public sealed class TranscodingApiWalk(Platform platform)
{
    /// <summary>Only a full run uploads the specification's size, because a few parts test the same as many.</summary>
    private static readonly long _largeBytes = Amount.IsFull ? SpecifiedBytes : 12_000_000;

    private const long SpecifiedBytes = 1_073_741_824;

    private const int PartBytes = 5_242_880;

    private const string Script = """
        set -euo pipefail
        # Register
        curl -X POST http://localhost:8080/api/v1/auth/register \
          -H "Content-Type: application/json" \
          -d '{"email":"user@example.com","password":"password123"}'

        # Login
        TOKEN=$(curl -X POST http://localhost:8080/api/v1/auth/login \
          -H "Content-Type: application/json" \
          -d '{"email":"user@example.com","password":"password123"}' \
          | jq -r '.token')

        # Small file - standard upload
        curl -X POST http://localhost:8080/api/v1/videos/upload \
          -H "Authorization: Bearer $TOKEN" \
          -F "video=@video.mp4"

        # Large file - multipart upload
        UPLOAD_ID=$(curl -X POST http://localhost:8080/api/v1/uploads/initiate \
          -H "Authorization: Bearer $TOKEN" \
          -H "Content-Type: application/json" \
          -d '{"filename":"large.mp4","total_size":1073741824}' \
          | jq -r '.id')

        # Upload parts
        for n in $(seq 1 205); do
        curl -X PUT "http://localhost:8080/api/v1/uploads/$UPLOAD_ID/parts/$n" \
          -H "Authorization: Bearer $TOKEN" \
          -H "Content-Type: application/octet-stream" \
          --data-binary @part$n.bin
        done

        # Complete upload
        VIDEO_ID=$(curl -X POST "http://localhost:8080/api/v1/uploads/$UPLOAD_ID/complete" \
          -H "Authorization: Bearer $TOKEN" \
          | jq -r '.id')

        JOB_ID=$(curl -X POST "http://localhost:8080/api/v1/videos/$VIDEO_ID/transcode" \
          -H "Authorization: Bearer $TOKEN" \
          -H "Content-Type: application/json" \
          -d '{
            "resolution": "1080p",
            "output_format": "mp4",
            "codec": "libx264",
            "bitrate": 5000000,
            "priority": 10
          }' \
          | jq -r '.id')

        curl -X POST http://localhost:8080/api/v1/webhooks \
          -H "Authorization: Bearer $TOKEN" \
          -H "Content-Type: application/json" \
          -d '{
            "url": "https://your-app.example/webhooks",
            "events": {
              "job_started": true,
              "job_completed": true,
              "job_failed": true
            },
            "secret": "your-secret"
          }'

        # Check job status
        curl "http://localhost:8080/api/v1/jobs/$JOB_ID" \
          -H "Authorization: Bearer $TOKEN"

        # Check system metrics
        curl http://localhost:8080/api/v1/metrics \
          -H "Authorization: Bearer $TOKEN"

        echo "$TOKEN $VIDEO_ID $JOB_ID" > ids
        """;

    /// <summary>The values are refreshed only every few seconds, so the test does not compare them.</summary>
    private static readonly string[] _metrics =
    [
        "queue_depth",
        "dlq_depth",
        "active_jobs",
        "total_jobs",
        "completed_jobs",
        "failed_jobs",
        "cancelled_jobs",
        "average_wait_time_seconds",
        "average_process_time_seconds",
        "worker_count",
        "healthy_workers",
    ];

    private static readonly int _parts = (int)((_largeBytes + PartBytes - 1) / PartBytes);

    private static readonly TimeSpan _within = TimeSpan.FromMinutes(4);

    [Fact]
    public async Task The_walk_works_as_it_is_written()
    {
        if (_largeBytes <= Platform.MaxBytes)
        {
            await WalkAsync();
            return;
        }

        platform.UploadLimit = 2 * _largeBytes;
        await RestartAsync();
        try
        {
            await WalkAsync();
        }
        finally
        {
            platform.UploadLimit = Platform.MaxBytes;
            await RestartAsync();
        }
    }

    private async Task WalkAsync()
    {
        var folder = Sources.NewFolder("walk");
        File.Copy(
            await Sources.ClipAsync(
                "walk",
                "mp4",
                "testsrc2=s=320x180:r=25:d=8",
                "",
                "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -movflags +faststart"
            ),
            Path.Combine(folder, "video.mp4")
        );
        await WritePartsAsync(folder);
        var answers = await RunAsync(folder);

        // The output of the commands, in order: registration, video, parts, webhook, job, metrics.
        Assert.Equal(1 + 1 + _parts + 1 + 1 + 1, answers.Count);
        Assert.All((string[])["id", "email", "api_key"], field => Assert.True(answers[0].TryGetProperty(field, out _), field));
        Assert.Equal(
            ("video.mp4", "pending"),
            (answers[1].GetProperty("filename").GetString(), answers[1].GetProperty("status").GetString())
        );
        Assert.Equal(Enumerable.Range(1, _parts), answers.Skip(2).Take(_parts).Select(part => part.GetProperty("part_number").GetInt32()));
        Assert.All(answers.Skip(2).Take(_parts), part =>
            Assert.True(part.GetProperty("uploaded").GetBoolean() && part.GetProperty("etag").GetString()!.Length == 32)
        );
        Assert.True(answers[2 + _parts].GetProperty("is_active").GetBoolean());
        Assert.False(answers[2 + _parts].TryGetProperty("secret", out _));
        Assert.Equal(10, answers[3 + _parts].GetProperty("priority").GetInt32());
        Assert.All(_metrics, field => Assert.Equal(JsonValueKind.Number, answers[4 + _parts].GetProperty(field).ValueKind));

        var ids = (await File.ReadAllTextAsync(Path.Combine(folder, "ids"), Ct)).Trim().Split(' ');
        await platform.EndsAsync(Guid.Parse(ids[1]), "READY", _within);
        await Poll.UntilAsync(
            async () =>
            {
                using HttpRequestMessage request = new(HttpMethod.Get, $"/api/v1/jobs/{ids[2]}")
                {
                    Headers = { Authorization = new("Bearer", ids[0]) },
                };
                using var answer = await platform.Http.SendAsync(request, Ct);
                return (await answer.JsonAsync()).GetProperty("status").GetString();
            },
            status => status == "completed",
            _within,
            "the job"
        );
        Directory.Delete(folder, recursive: true);
    }

    /// <summary>Pads a real video to the specified size with a box that players skip (ISO/IEC 14496-12, 8.1.2).</summary>
    private static async Task WritePartsAsync(string folder)
    {
        var video = await File.ReadAllBytesAsync(Path.Combine(folder, "video.mp4"), Ct);
        var filler = (uint)(_largeBytes - video.Length);
        byte[] begin = [.. video, (byte)(filler >> 24), (byte)(filler >> 16), (byte)(filler >> 8), (byte)filler, .. "free"u8];
        for (var part = 0; part * (long)PartBytes < _largeBytes; part++)
        {
            var size = (int)Math.Min(PartBytes, _largeBytes - (part * (long)PartBytes));
            await using var file = File.Create(Path.Combine(folder, $"part{part + 1}.bin"));
            var written = Math.Max(0, Math.Min(size, begin.Length - (part * (long)PartBytes)));
            await file.WriteAsync(begin.AsMemory((int)Math.Min(begin.Length, part * (long)PartBytes), (int)written), Ct);
            file.SetLength(size); // the remaining bytes are zeros and take no disk space
        }
    }

    private async Task<List<JsonElement>> RunAsync(string folder)
    {
        var gateway = platform.Address("gateway");
        var script = Script
            .Replace("localhost:8080", $"{gateway.Host}:{gateway.Port}", StringComparison.Ordinal)
            .Replace($"{SpecifiedBytes}", $"{_largeBytes}", StringComparison.Ordinal)
            .Replace("seq 1 205", $"seq 1 {_parts}", StringComparison.Ordinal);
        return Documents(System.Text.Encoding.UTF8.GetBytes(await Scripts.RunAsync(folder, "bash", ["-c", script])));
    }

    /// <summary>Splits concatenated JSON texts.</summary>
    private static List<JsonElement> Documents(byte[] text)
    {
        List<JsonElement> found = [];
        Utf8JsonReader reader = new(text, new JsonReaderOptions { AllowMultipleValues = true });
        while (reader.Read())
        {
            found.Add(JsonElement.ParseValue(ref reader));
        }

        return found;
    }

    private async Task RestartAsync()
    {
        foreach (var replica in Platform.UploadReplicas)
        {
            await platform.RestartAsync(replica);
        }
    }
}
