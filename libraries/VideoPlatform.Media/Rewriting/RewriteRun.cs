using System.Security.Cryptography;
using Lifecycle.Contracts.Media;
using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Ffmpeg;
using VideoPlatform.Media.Optimizing;

namespace VideoPlatform.Media.Rewriting;

/// <summary>The files and processes of one rewrite. Only a few segments are in memory or on the disk at a time.</summary>
/// <param name="segmentDone">Called after each stored segment.</param>
internal sealed class RewriteRun(FfmpegRunner ffmpeg, IVersionFiles files, string scratchDir, Action segmentDone) : IDisposable
{
    private const int ParallelSegments = 4;

    /// <summary>The task has one slot, and an encoder of large frames needs much memory.</summary>
    private const int ParallelProcesses = 2;

    private const string InputName = "input.mp4";
    private const string OutputName = "output";

    private readonly SemaphoreSlim _processes = new(ParallelProcesses);

    public static MediaSettings Settings { get; } = new() { StallTimeoutSeconds = OptimizationPlanner.StallSeconds };

    public IVersionFiles Files => files;

    public string ScratchDir => scratchDir;

    public static async Task<T[]> MapAsync<T>(int count, Func<int, CancellationToken, Task<T>> map, CancellationToken ct)
    {
        var results = new T[count];
        ParallelOptions options = new() { MaxDegreeOfParallelism = ParallelSegments, CancellationToken = ct };
        await Parallel.ForAsync(0, count, options, async (index, stop) => results[index] = await map(index, stop));
        return results;
    }

    public void Dispose() => _processes.Dispose();

    /// <summary>Checks the content, because a damaged segment would get a valid checksum in the new version.</summary>
    public async Task<ReadOnlyMemory<byte>> ReadAsync(StoredObject stored, CancellationToken ct)
    {
        var content = await files.ReadAsync(stored, stored.Bytes, ct);
        return Convert.ToHexStringLower(SHA256.HashData(content.Span)) == stored.Sha256
            ? content
            : throw new InvalidDataException($"The object {stored.Key} is damaged.");
    }

    /// <summary>Reads a segment's samples, with their times counted from <paramref name="origin"/>.</summary>
    public async Task<List<Sample>> ReadAsync(Segment segment, long origin, CancellationToken ct) =>
        FragmentReader
            .SamplesOf(await ReadAsync(segment.Object, ct))
            .ConvertAll(each => each with { Presentation = each.Presentation - origin });

    public async Task<MediaFile> StoreAsync(string name, ReadOnlyMemory<byte> content, string contentType, CancellationToken ct)
    {
        var file = await MediaFile.WriteAsync(scratchDir, name, content, contentType, ct);
        await files.StoreAsync(file, ct);
        return file;
    }

    /// <param name="write">Writes the segment with an index to the scratch directory.</param>
    public async Task<TrackPart> StoreTrackAsync(
        Track old,
        TrackInit init,
        int count,
        Func<int, CancellationToken, Task<SegmentPart>> write,
        CancellationToken ct
    )
    {
        var name = $"{(old is AudioRendition ? "audio" : "video")}/{old.Name}/init.mp4";
        return new(
            old.Name,
            old.Codecs,
            old.Timescale,
            await StoreAsync(name, init.Content, "video/mp4", ct),
            await MapAsync(count, StoreOneAsync, ct)
        );

        async Task<SegmentPart> StoreOneAsync(int index, CancellationToken stop)
        {
            var part = await write(index, stop);
            await files.StoreAsync(part.File, stop);
            segmentDone();
            return part;
        }
    }

    /// <summary>Runs ffmpeg on one video segment, for one group of pictures.</summary>
    public async Task<(TrackInit Init, IReadOnlyList<Sample> Samples)> ConvertAsync(
        TrackInit init,
        Segment segment,
        IEnumerable<string> options,
        CancellationToken ct
    )
    {
        ReadOnlyMemory<byte>[] input = [await ReadAsync(segment.Object, ct)];
        await _processes.WaitAsync(ct);
        try
        {
            using MemoryStream output = new(await RunAsync(init, input.ToAsyncEnumerable(), [.. options, .. ChunkArguments.Muxer], ct));
            FragmentReader reader = new(output);
            return (await reader.ReadInitAsync(ct), await reader.ReadFragmentAsync(ct) ?? []);
        }
        finally
        {
            _processes.Release();
        }
    }

    /// <summary>Runs ffmpeg on video segments, whose frames keep their times.</summary>
    /// <returns>Its only output.</returns>
    public async Task<byte[]> RunAsync(
        TrackInit init,
        IAsyncEnumerable<ReadOnlyMemory<byte>> segments,
        IEnumerable<string> options,
        CancellationToken ct
    )
    {
        var workDir = FfmpegRunner.CreateWorkDir(scratchDir);
        try
        {
            await using (var input = File.Create(Path.Combine(workDir, InputName)))
            {
                await foreach (var part in segments.Prepend(init.Delayed(0).Content).WithCancellation(ct))
                {
                    await input.WriteAsync(part, ct);
                }
            }

            string[] arguments =
            [
                .. FfmpegArguments.Quiet,
                .. FfmpegArguments.Input("mov"),
                .. $"-filter_threads 1 -threads 1 -copyts -noautorotate -i {FfmpegArguments.FileUrl(InputName)}".Split(' '),
                .. $"-fps_mode passthrough -enc_time_base 1/{VideoPlan.Timescale}".Split(' '),
                .. options,
                OutputName,
            ];
            await ffmpeg.RunAsync(FfmpegCommand.Of(Settings, arguments, workDir, sourcePath: null), ct);
            return await OutputFile.ReadAsync(Path.Combine(workDir, OutputName), ct) is { Length: > 0 } output
                ? output
                : throw new InvalidDataException("A segment has no frames that can be decoded.");
        }
        finally
        {
            Directory.Delete(workDir, recursive: true);
        }
    }
}
