using Lifecycle.Contracts.Captions;
using VideoPlatform.Captions;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Captions;

/// <summary>Has ffmpeg decode what captions are made of. A work folder comes from <see cref="FfmpegRunner.CreateWorkDir"/>.</summary>
internal sealed class CaptionDecoder(FfmpegRunner ffmpeg, MediaSettings settings, string workDir)
{
    private const string Rendition = "rendition.mp4";

    /// <summary>Where the caller puts an initialization segment and its segments.</summary>
    public string RenditionPath => Path.Combine(workDir, Rendition);

    /// <summary>Writes all subtitle streams for <see cref="ReadAsync"/>, in one pass and with the container's times.</summary>
    public Task ExtractStreamsAsync(string path, EmbeddedSubtitles subtitles, CancellationToken ct) =>
        RunAsync(
            [
                .. FfmpegArguments.Input(subtitles.Demuxer),
                "-copyts",
                "-i",
                FfmpegArguments.FileUrl(path),
                .. subtitles.Tracks.Where(track => track.Stream is not null).SelectMany(OutputOf),
            ],
            path,
            ct
        );

    /// <summary>Writes the CEA-608 captions of the rendition. The encoder has kept them, and a rendition decodes faster.</summary>
    public Task ExtractFromFramesAsync(EmbeddedTrack track, CancellationToken ct) =>
        RunAsync(["-f", "lavfi", "-i", $"movie={Rendition}:f=mov[out0+subcc]", .. OutputOf(track)], null, ct);

    /// <exception cref="CaptionFormatException">The track is damaged or too large.</exception>
    public async Task<IReadOnlyList<Cue>> ReadAsync(EmbeddedTrack track, CancellationToken ct) =>
        await OutputFile.ReadAsync(Path.Combine(workDir, NameOf(track)), ct) switch
        {
            null or [] => [],
            { Length: >= CaptionTrack.MaxFileBytes } => throw new CaptionFormatException(1, "The track has more than 10 MB."),
            var file => CaptionFile.Read(file, track.Language),
        };

    /// <summary>Decodes all of the rendition's audio. Some versions of ffmpeg would skip the priming even in a later segment.</summary>
    public async Task<SpeechAudio> ReadSpeechAsync(CancellationToken ct)
    {
        await RunAsync(
            [
                .. FfmpegArguments.Input("mov"),
                .. $"-ignore_editlist 1 -i {Rendition} -ac 1 -ar {SpeechAudio.Rate} -f s16le speech".Split(' '),
            ],
            null,
            ct
        );
        return new(await OutputFile.ReadAsync(Path.Combine(workDir, "speech"), ct));
    }

    private static string NameOf(EmbeddedTrack track) => $"track{track.Stream}";

    /// <summary>Copies what <see cref="CaptionFile"/> can read, because ffmpeg's conversion drops text in angle brackets.</summary>
    private static string[] OutputOf(EmbeddedTrack track)
    {
        var format = track.Codec switch
        {
            "subrip" => "copy -f srt",
            "ass" or "webvtt" => $"copy -f {track.Codec}",
            _ => "ass -f ass",
        };
        return $"-map 0:{track.Stream?.ToString() ?? "s"} -c:s {format} -fs {CaptionTrack.MaxFileBytes} {NameOf(track)}".Split(' ');
    }

    /// <summary>Only the total time is limited: ffmpeg reports no progress between two cues.</summary>
    private Task RunAsync(IEnumerable<string> arguments, string? source, CancellationToken ct)
    {
        var command = FfmpegCommand.Of(settings, [.. FfmpegArguments.Quiet, .. arguments], workDir, source);
        return ffmpeg.RunAsync(command with { StallTimeout = command.TotalTimeout }, ct);
    }
}
