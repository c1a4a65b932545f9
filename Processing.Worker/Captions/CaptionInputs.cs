using Lifecycle.Contracts.Media;
using Processing.Worker.Tasks;
using Processing.Worker.Transcoding;
using VideoPlatform.Media.Captions;

namespace Processing.Worker.Captions;

/// <summary>Gives a task a decoder, and published segments to decode.</summary>
internal sealed class CaptionInputs(FfmpegRunner ffmpeg, ObjectStore objects, ScratchSpace scratch, WorkerOptions options)
{
    public CaptionDecoder DecoderFor(TaskContext context) =>
        new(ffmpeg, JobSettings.Ingest(options), FfmpegRunner.CreateWorkDir(context.Scratch));

    public async Task DownloadAsync(string path, Track track, IReadOnlyList<Segment> segments, CancellationToken ct)
    {
        scratch.Admit(segments.Sum(segment => segment.Object.Bytes), 0);
        await using FileStream target = new(path, FileMode.CreateNew, FileAccess.Write, FileShare.Read, 0, FileOptions.Asynchronous);
        SandboxFiles.LetRead(path);
        foreach (var stored in segments.Select(segment => segment.Object).Prepend(track.Init))
        {
            if (!await objects.CopyToAsync(stored.Key, target, ct))
            {
                throw new MediaFailureException(new(FailureCategory.Storage, "A segment is missing from the store."));
            }
        }
    }
}
