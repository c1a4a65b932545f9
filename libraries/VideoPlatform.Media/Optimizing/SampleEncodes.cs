using Lifecycle.Contracts.Media;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Optimizing;

/// <summary>Scores renditions on a few chunks, which are encoded exactly as the version's will be.</summary>
internal sealed class SampleEncodes(FfmpegRunner ffmpeg, MediaPlan plan, SourceFile source, string scratchDir, SampleLog log)
{
    private const int MaxSamples = 8;

    private readonly List<ChunkPlan> _samples = Choose(plan.Chunks);

    private delegate Task<IEnumerable<long>> Make(MediaPlan pass, ChunkPlan chunk, string workDir);

    public long BytesOf(Track track) => _samples.Sum(chunk => BytesOf(track, chunk));

    public Task<Dictionary<string, SampleScore>> ServedAsync(IReadOnlyList<RenditionPlan> rungs, ServedMedia served, CancellationToken ct)
    {
        return ScoreAsync(rungs, rung => rung.Name, DownloadAsync, ct);

        async Task<IEnumerable<long>> DownloadAsync(MediaPlan pass, ChunkPlan chunk, string workDir)
        {
            List<long> sizes = [];
            foreach (var rung in pass.Video!.Renditions)
            {
                var track = served.Catalogue.Video.First(each => each.Name == rung.Name);
                await served.JoinAsync(track, SegmentsOf(chunk), Path.Combine(workDir, ChunkArguments.OutputName(rung)), ct);
                sizes.Add(BytesOf(track, chunk));
            }

            return sizes;
        }
    }

    public Task<Dictionary<string, SampleScore>> EncodedAsync(IReadOnlyList<RenditionPlan> renditions, CancellationToken ct)
    {
        return ScoreAsync(renditions, each => $"{each.Name} {each.Encoding.Preset} {each.Encoding.Crf} {each.MaxKbps}", EncodeAsync, ct);

        async Task<IEnumerable<long>> EncodeAsync(MediaPlan pass, ChunkPlan chunk, string workDir)
        {
            var result = await new ChunkEncoder(ffmpeg).EncodeAsync(pass, chunk.Index, source, scratchDir, progress: null, ct);
            foreach (var (rendition, part) in pass.Video!.Renditions.Zip(result.Renditions))
            {
                var joined = Path.Combine(workDir, ChunkArguments.OutputName(rendition));
                foreach (var path in part.Files.Select(file => file.PathIn(scratchDir)))
                {
                    await File.AppendAllBytesAsync(joined, await File.ReadAllBytesAsync(path, ct), ct);
                    File.Delete(path);
                }

                SandboxFiles.LetRead(joined);
            }

            return result.Renditions.Select(part => part.Segments.Sum(segment => segment.File.Bytes));
        }
    }

    /// <summary>Spreads the samples evenly. One with several segments shows whether the AV1 encoder can force key frames.</summary>
    private static List<ChunkPlan> Choose(IReadOnlyList<ChunkPlan> chunks)
    {
        var count = Math.Min(MaxSamples, (int)Math.Sqrt(chunks.Count));
        var spread = Enumerable.Range(0, count).Select(i => chunks[((((2 * i) + 1) * chunks.Count) - 1) / (2 * count)]);
        return [.. spread.Union(chunks.Where(chunk => chunk.SegmentCount > 1).Take(1))];
    }

    private static Range SegmentsOf(ChunkPlan chunk) => chunk.FirstSegment..(chunk.FirstSegment + chunk.SegmentCount);

    private static long BytesOf(Track track, ChunkPlan chunk) => track.Segments.Take(SegmentsOf(chunk)).Sum(each => each.Object.Bytes);

    private async Task<Dictionary<string, SampleScore>> ScoreAsync(
        IReadOnlyList<RenditionPlan> renditions,
        Func<RenditionPlan, string> identify,
        Make make,
        CancellationToken ct
    )
    {
        foreach (var chunk in _samples)
        {
            foreach (var pass in FamilyEncoder.Passes(plan, renditions.Where(each => !log.Scores.ContainsKey(KeyOf(chunk, each)))))
            {
                var workDir = FfmpegRunner.CreateWorkDir(scratchDir);
                try
                {
                    var sizes = await make(pass, chunk, workDir);
                    var scores = await new SsimMeter(ffmpeg).MeasureAsync(pass, chunk, source.Path, workDir, ct);
                    foreach (var (rendition, bytes, ssim) in pass.Video!.Renditions.Zip(sizes, scores))
                    {
                        log.Scores[KeyOf(chunk, rendition)] = new(bytes, ssim);
                    }
                }
                finally
                {
                    Directory.Delete(workDir, recursive: true);
                }

                await log.Save(ct);
            }
        }

        return renditions.ToDictionary(each => each.Name, Total, StringComparer.Ordinal);

        string KeyOf(ChunkPlan chunk, RenditionPlan rendition) => $"{chunk.Index} {identify(rendition)}";

        // Rounded, because the last digits depend on the processor.
        SampleScore Total(RenditionPlan rendition)
        {
            var scores = _samples.ConvertAll(chunk => log.Scores[KeyOf(chunk, rendition)]);
            var mean = scores.Zip(_samples, (score, chunk) => score.Ssim * chunk.Frames).Sum() / _samples.Sum(chunk => chunk.Frames);
            return new(scores.Sum(score => score.Bytes), scores.Exists(score => score.Ssim == 0) ? 0 : Math.Round(mean, 5));
        }
    }
}
