using FFMpegCore;
using Processing.Worker.Tasks;
using VideoPlatform.Media.Live;
using VideoPlatform.Media.Live.Matroska;
using VideoPlatform.Media.Planning;

namespace Processing.Worker.Live;

/// <summary>
/// Joins the recorded parts of a broadcast into one file. Several parts are remuxed, one after the other in time. Video is encoded only if
/// their codecs differ. AV1 becomes a Matroska file.
/// </summary>
internal sealed class RecordingJoiner(FfmpegRunner ffmpeg, ScratchSpace scratch)
{
    private static readonly MediaSettings _limits = new() { StallTimeoutSeconds = 120, TaskTimeoutSeconds = 6 * 3600 };

    public async Task<string> JoinAsync(List<RecordedPart> recording, string folder, CancellationToken ct)
    {
        var (paths, isMute) = (recording.ConvertAll(part => part.Path), recording.TrueForAll(part => part.IsMute));
        var isAv1 = Av1Recording.CanJoin(paths);
        if (paths is [var only] && !isMute && !isAv1)
        {
            return only;
        }

        // Each part is deleted after it was appended, so only the largest needs room twice more.
        var sizes = paths.ConvertAll(path => new FileInfo(path).Length);
        scratch.Admit(2 * (isAv1 ? sizes.Sum() : sizes.Max()), heldBytes: sizes.Sum());
        var source = Path.Combine(folder, isAv1 ? "source.mkv" : "source.ts");
        await using FileStream joined = new(source, FileMode.Create, FileAccess.Write);
        if (isAv1)
        {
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

    private Task<IMediaAnalysis> ProbeAsync(string path, string folder, CancellationToken ct) =>
        new SourceProbe(ffmpeg, _limits, folder).ProbeAsync(path, Path.GetExtension(path) == ".mkv" ? "matroska" : "mpegts", ct);
}
