using System.Diagnostics;
using System.Security.Cryptography;
using Lifecycle.Store.Objects;
using Microsoft.Extensions.DependencyInjection;

namespace Bench;

/// <summary>
/// Compares uploading a large file through the gateway to uploading it directly to the same S3 server. Also measures Upload.Api's memory.
/// </summary>
internal static class UploadBench
{
    /// <summary>As in Upload.Api: parts of 8 MiB, two in parallel.</summary>
    private const int PartBytes = 8 << 20;

    private const int InFlight = 2;

    private static readonly string[] _replicas = ["upload-api-1", "upload-api-2"];

    public static async Task<double> RunAsync(Session session, CancellationToken ct)
    {
        var bytes = session.Quick ? 64L << 20 : 1L << 30;
        var small = await FileAsync(session, "small", 32 << 20, ct);
        var large = await FileAsync(session, "large", bytes, ct);
        var platform = await session.StartAsync(new(UploadSettings: PlatformOptions.Unlimited), ct);
        await platform.StopWorkersAsync(ct); // they would fetch and probe the gigabyte during the next measurement
        var objects = (await platform.JoinAsync(ct)).GetRequiredService<ObjectStore>();
        foreach (var _ in _replicas)
        {
            await platform.UploadAsync(small, ct);
            await PutAsync(objects, small, ct);
        }

        var memory = MemoryWatch.Start([.. _replicas.Select(platform.Pid)], ct);
        double Spent() => _replicas.Sum(replica => ProcessTimes.CpuSeconds(platform.Pid(replica)).Own);
        Way plain = new("POST /upload through the gateway", () => platform.UploadAsync(large, ct)),
            peer = new("multipart PUT straight to S3", () => PutAsync(objects, large, ct)),
            keyed = new("POST /upload with Idempotency-Key", () => platform.UploadAsync(large, $"{Guid.NewGuid()}", ct));
        Way[] ways = [plain, peer, keyed];
        for (var round = 0; round < (session.Quick ? 2 : 6); round++)
        {
            foreach (var way in Session.InTurn(round, ways))
            {
                var (started, spent) = (Stopwatch.GetTimestamp(), Spent());
                await way.SendAsync();
                way.Seconds.Add(Stopwatch.GetElapsedTime(started).TotalSeconds);
                way.CpuSeconds += Spent() - spent;
            }

            Session.Print(
                $"round {round + 1}: upload {plain.Seconds[^1]:0.0} s, S3 {peer.Seconds[^1]:0.0} s, with a key {keyed.Seconds[^1]:0.0} s"
            );
        }

        var growth = await memory.StopAsync();
        Session.Print($"{$"{bytes >> 20} MiB; min / median / max", -37} {"MiB/s", -17} {"over S3", -20} Upload.Api's CPU s per GiB");
        foreach (var way in ways)
        {
            Figures rates = new(way.Seconds.Select(seconds => bytes / seconds / (1 << 20)));
            var cpu = way.CpuSeconds / way.Seconds.Count / bytes * (1 << 30);
            Session.Print($"  {way.Name, -35} {rates.Text("0"), -17} {way.Over(peer).Text(), -20} {cpu:0.0}");
        }

        var memories = growth.Select(each =>
            $"{each.Before >> 20} MiB before, at most {each.Peak >> 20} (+{(each.Peak - each.Before) >> 20})"
        );
        Session.Print($"Upload.Api's memory: {string.Join(", ", memories)}; aim below +64 MiB");
        await ManySmallAsync(session, platform, objects, ct);
        return plain.Over(peer).Median;
    }

    /// <summary>Compares 1,000 uploads of 100 kB, 32 at a time, to as many plain PUTs.</summary>
    private static async Task ManySmallAsync(Session session, Platform platform, ObjectStore objects, CancellationToken ct)
    {
        var path = Path.Combine(session.Scratch, "tiny");
        await File.WriteAllBytesAsync(path, RandomNumberGenerator.GetBytes(100_000), ct);
        var count = session.Quick ? 100 : 1000;
        var uploads = await RateAsync(token => platform.UploadAsync(path, token));
        var puts = await RateAsync(token => objects.PutFileAsync($"bench/{Guid.NewGuid():N}", path, "video/mp4", token));
        Session.Print($"{count} files of 100 kB: {uploads:0} uploads/s, {puts:0} plain PUTs/s, ratio {uploads / puts:0.00}");

        async Task<double> RateAsync(Func<CancellationToken, Task> send)
        {
            var started = Stopwatch.GetTimestamp();
            ParallelOptions clients = new() { MaxDegreeOfParallelism = 32, CancellationToken = ct };
            await Parallel.ForAsync(0, count, clients, (_, token) => new(send(token)));
            return count / Stopwatch.GetElapsedTime(started).TotalSeconds;
        }
    }

    /// <summary>Creates a file of random bytes, which cannot be compressed or deduplicated.</summary>
    public static async Task<string> FileAsync(Session session, string name, long bytes, CancellationToken ct)
    {
        var path = Path.Combine(session.Scratch, name);
        var block = RandomNumberGenerator.GetBytes(1 << 20);
        await using var file = File.Create(path);
        for (var written = 0L; written < bytes; written += block.Length)
        {
            BitConverter.TryWriteBytes(block, written); // makes each block unique
            await file.WriteAsync(block, ct);
        }

        return path;
    }

    private static async Task PutAsync(ObjectStore objects, string path, CancellationToken ct)
    {
        var key = $"bench/{Guid.NewGuid():N}";
        var upload = await objects.BeginUploadAsync(key, ct);
        using var file = File.OpenHandle(path);
        var length = RandomAccess.GetLength(file);
        var parts = new UploadedPart[(int)((length + PartBytes - 1) / PartBytes)];
        await Parallel.ForAsync(
            0,
            parts.Length,
            new ParallelOptions { MaxDegreeOfParallelism = InFlight, CancellationToken = ct },
            async (i, token) =>
            {
                var buffer = GC.AllocateUninitializedArray<byte>((int)Math.Min(PartBytes, length - ((long)i * PartBytes)));
                await RandomAccess.ReadAsync(file, buffer, (long)i * PartBytes, token);
                parts[i] = await objects.PutPartAsync(key, upload, i + 1, buffer, buffer.Length, token);
            }
        );
        await objects.CompleteUploadAsync(key, upload, parts, ct);
        await objects.DeleteAsync([key], ct);
    }

    private sealed record Way(string Name, Func<Task> SendAsync)
    {
        public List<double> Seconds { get; } = [];

        public double CpuSeconds { get; set; }

        /// <summary>Returns this rate over the peer's, for each round.</summary>
        public Figures Over(Way peer) => new(peer.Seconds.Zip(Seconds, (theirs, mine) => theirs / mine));
    }
}
