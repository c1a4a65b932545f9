using FFMpegCore;
using Lifecycle.Store.Live;
using Processing.Worker.Tasks;
using VideoPlatform.Media.Live;
using VideoPlatform.Media.Live.Matroska;
using VideoPlatform.Media.Planning;

namespace Processing.Worker.Live;

/// <summary>
/// Joins the recorded pieces of a broadcast into one file. The pieces of one generation are simply concatenated. Several generations are
/// remuxed, one after the other in time. Video is encoded only if their codecs differ. AV1 becomes a Matroska file.
/// </summary>
internal sealed class RecordingJoiner(ObjectStore objects, FfmpegRunner ffmpeg, ScratchSpace scratch)
{
    /// <summary>Name prefix of pieces in which all sound is filled-in silence.</summary>
    public const string Mute = "mute";

    private static readonly MediaSettings _limits = new() { StallTimeoutSeconds = 120, TaskTimeoutSeconds = 6 * 3600 };

    public async Task<string> JoinAsync(IReadOnlyList<RecordedPiece> pieces, string folder, CancellationToken ct)
    {
        var generations = pieces.GroupBy(piece => (piece.Generation, Path.GetDirectoryName(piece.Key))).ToList();
        var isMute = pieces.All(piece => piece.Key.Contains($"/{Mute}-"));
        scratch.Admit(BytesFor(generations, isMute));
        var paths = generations.Select((_, i) => Path.Combine(folder, $"generation-{i}.ts")).ToList();
        foreach (var (generation, path) in generations.Zip(paths))
        {
            await ConcatAsync(generation, path, ct);
        }

        var isAv1 = Av1Recording.CanJoin(paths);
        if (paths is [var only] && !isMute && !isAv1)
        {
            return only;
        }

        var source = Path.Combine(folder, "source");
        await using FileStream joined = new(source, FileMode.Create, FileAccess.Write);
        if (isAv1)
        {
            scratch.Admit(pieces.Sum(piece => piece.Bytes));
            var path = await Av1Recording.JoinAsync(paths, ct);
            await AppendAsync(path, LiveArguments.IndexAv1(path, needsAudio: !isMute, "part.mkv"), joined, folder, ct);
            return source;
        }

        List<(string Path, IMediaAnalysis Probe)> parts = [];
        foreach (var recorded in paths)
        {
            var path = Av1Recording.CanJoin([recorded]) ? await Av1Recording.JoinAsync([recorded], ct) : recorded;
            parts.Add((path, await ProbeAsync(path, folder, ct)));
        }

        parts.RemoveAll(part => part.Probe.Video is null);
        var needsAudio = !isMute && parts.Exists(part => part.Probe.Audio.Any());
        var offset = 0.0;
        foreach (var (path, probe) in parts)
        {
            var remux = LiveArguments.Remux(path, probe, parts.ConvertAll(part => part.Probe), offset, needsAudio, "part.ts");
            offset += await AppendAsync(path, remux, joined, folder, ct);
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

    /// <summary>Remuxes a file to the end of the joined one, and deletes it.</summary>
    /// <returns>The appended duration in seconds.</returns>
    private async Task<double> AppendAsync(string path, IReadOnlyList<string> remux, FileStream joined, string folder, CancellationToken ct)
    {
        var work = FfmpegRunner.CreateWorkDir(folder);
        FfmpegProgress progress = new("out_time_us", 0, 0, null);
        await ffmpeg.RunAsync(FfmpegCommand.Of(_limits, remux, work, path) with { OnLine = progress.Accept }, ct);
        File.Delete(path);
        var part = Path.Combine(work, remux[^1]);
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
        new SourceProbe(ffmpeg, _limits, folder).ProbeAsync(path, Path.GetExtension(path) == ".mkv" ? "matroska" : "mpegts", ct);
}
