using FFMpegCore;
using Lifecycle.Store.Live;
using Processing.Worker.Tasks;
using VideoPlatform.Media.Live;
using VideoPlatform.Media.Planning;

namespace Processing.Worker.Live;

/// <summary>
/// Joins the recorded pieces of a broadcast into one file. The pieces of one generation are simply concatenated. Several generations are
/// remuxed, one after the other in time. Only silence is encoded, for a generation without sound if another one has sound.
/// </summary>
internal sealed class RecordingJoiner(ObjectStore objects, FfmpegRunner ffmpeg, ScratchSpace scratch)
{
    /// <summary>Name prefix of pieces in which all sound is filled-in silence.</summary>
    public const string Mute = "mute";

    private const string PartName = "part.ts";

    private static readonly MediaSettings _limits = new() { StallTimeoutSeconds = 120, TaskTimeoutSeconds = 6 * 3600 };

    public async Task<string> JoinAsync(IReadOnlyList<RecordedPiece> pieces, string folder, CancellationToken ct)
    {
        var generations = pieces.GroupBy(piece => piece.Generation).OrderBy(generation => generation.Key).ToList();
        var isMute = pieces.All(piece => piece.Key.Contains($"/{Mute}-"));
        scratch.Admit(BytesFor(generations, isMute));
        var source = Path.Combine(folder, "source.ts");
        if (generations is [var only] && !isMute)
        {
            await ConcatAsync(only, source, ct);
            return source;
        }

        List<(string Path, IMediaAnalysis Probe)> parts = [];
        foreach (var generation in generations)
        {
            var path = Path.Combine(folder, $"generation-{generation.Key}.ts");
            await ConcatAsync(generation, path, ct);
            parts.Add((path, await ProbeAsync(path, folder, ct)));
        }

        var needsAudio = !isMute && parts.Exists(part => part.Probe.Audio.Any());
        var offset = 0.0;
        await using FileStream joined = new(source, FileMode.Create, FileAccess.Write);
        foreach (var (path, probe) in parts.Where(part => part.Probe.Video is not null))
        {
            var remux = LiveArguments.Remux(path, offset, probe.Audio.Any(), needsAudio, PartName);
            offset += await AppendAsync(path, remux, joined, folder, ct);
            File.Delete(path);
        }

        return source;
    }

    /// <summary>
    /// The joined file, and for several generations the largest one twice more, as received and remuxed. Each is deleted after it was
    /// appended.
    /// </summary>
    private static long BytesFor(IReadOnlyList<IEnumerable<RecordedPiece>> generations, bool isMute)
    {
        var sizes = generations.Select(generation => generation.Sum(piece => piece.Bytes)).ToList();
        return sizes.Sum() + (sizes.Count > 1 || isMute ? 2 * sizes.Max() : 0);
    }

    /// <returns>The appended duration in seconds.</returns>
    private async Task<double> AppendAsync(string path, IReadOnlyList<string> remux, FileStream joined, string folder, CancellationToken ct)
    {
        var work = FfmpegRunner.CreateWorkDir(folder);
        FfmpegProgress progress = new("out_time_us", 0, 0, null);
        await ffmpeg.RunAsync(FfmpegCommand.Of(_limits, remux, work, path) with { OnLine = progress.Accept }, ct);
        var part = Path.Combine(work, PartName);
        var seconds = (await ProbeAsync(part, work, ct)).DurationSeconds;
        await using (var repacked = OutputFile.OpenRead(part))
        {
            await repacked.CopyToAsync(joined, ct);
        }

        scratch.Remove(work);
        return seconds;
    }

    private async Task ConcatAsync(IEnumerable<RecordedPiece> pieces, string path, CancellationToken ct)
    {
        await using FileStream file = new(path, FileMode.Create, FileAccess.Write);
        foreach (var piece in pieces)
        {
            if (!await objects.CopyToAsync(piece.Key, file, ct))
            {
                throw new InvalidDataException("A piece of the recording is missing from the store.");
            }
        }
    }

    private Task<IMediaAnalysis> ProbeAsync(string path, string folder, CancellationToken ct) =>
        new SourceProbe(ffmpeg, _limits, folder).ProbeAsync(path, "mpegts", ct);
}
