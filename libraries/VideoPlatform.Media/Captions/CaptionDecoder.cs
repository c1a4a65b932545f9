using System.Text;
using Lifecycle.Contracts.Captions;
using VideoPlatform.Captions;
using VideoPlatform.Media.Ffmpeg;
using VideoPlatform.Media.Planning;

namespace VideoPlatform.Media.Captions;

/// <summary>Has ffmpeg decode what captions are made of. A work folder comes from <see cref="FfmpegRunner.CreateWorkDir"/>.</summary>
internal sealed class CaptionDecoder(FfmpegRunner ffmpeg, MediaSettings settings, string workDir)
{
    private const string Rendition = "rendition.mp4";

    /// <summary>Where the caller puts an initialization segment and its segments.</summary>
    public string RenditionPath => Path.Combine(workDir, Rendition);

    /// <summary>Writes the text streams for <see cref="ReadAsync"/>, in one pass and with the container's times.</summary>
    public Task ExtractStreamsAsync(string path, EmbeddedSubtitles subtitles, CancellationToken ct) =>
        !subtitles.Tracks.Any(IsExtracted)
            ? Task.CompletedTask
            : RunAsync(
                [
                    .. FfmpegArguments.Input(subtitles.Demuxer),
                    "-copyts",
                    "-i",
                    FfmpegArguments.FileUrl(path),
                    .. subtitles.Tracks.Where(IsExtracted).SelectMany(OutputOf),
                ],
                path,
                ct
            );

    /// <param name="length">The video's, which can have to be decoded.</param>
    /// <returns>The cues of each channel, counted from the origin. Only closed captions have several.</returns>
    /// <exception cref="CaptionFormatException">The track is damaged or too large.</exception>
    public async Task<IReadOnlyList<IReadOnlyList<Cue>>> ReadAsync(
        string path,
        EmbeddedSubtitles subtitles,
        EmbeddedTrack track,
        TimeSpan length,
        CancellationToken ct
    )
    {
        var origin = Cue.MillisecondsOf(subtitles.OriginSeconds);
        var keepsGaps = track.Stream is null && subtitles.Demuxer == "mpegts" && (await TransportStreamScan.ReadAsync(path, ct)).HasLongGap;
        if (track.Codec == EmbeddedTrack.Cea608)
        {
            Cea608Reader reader = new();
            await ReadPacketsAsync((start, _, data) => reader.Add(start - origin, data));
            return reader.Complete();
        }

        var file = IsExtracted(track) ? await OutputFile.ReadAsync(Path.Combine(workDir, NameOf(track)), ct) : await ReadWebVttAsync();
        return file switch
        {
            null or [] => [],
            { Length: >= CaptionTrack.MaxFileBytes } => throw CaptionFormatException.TrackTooLarge(),
            _ => [CaptionFile.Read(file, track.Language).Shifted(-origin).ToList()],
        };

        async Task<byte[]> ReadWebVttAsync()
        {
            List<byte> text = [];
            await ReadPacketsAsync(
                (start, duration, data) =>
                    text.AddRange(
                        text.Count < CaptionTrack.MaxFileBytes
                            ? Encoding.UTF8.GetBytes(
                                WebVtt.Write([new(Math.Max(0, start), start + duration, Encoding.UTF8.GetString(data))])
                            )
                            : throw CaptionFormatException.TrackTooLarge()
                    )
            );
            return [.. text];
        }

        Task ReadPacketsAsync(PacketDump.Handler handle)
        {
            var command = FfmpegCommand.Of(settings, PacketDump.ArgumentsOf(path, subtitles, track, keepsGaps), workDir, path);
            var limit = command.TotalTimeout + (2 * length);
            return ffmpeg.RunAsync(
                command with
                {
                    Tool = "ffprobe",
                    OnLine = new PacketDump(handle).Accept,
                    StallTimeout = limit,
                    TotalTimeout = limit,
                },
                ct
            );
        }
    }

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

    private static bool IsExtracted(EmbeddedTrack track) => track.Codec is not (EmbeddedTrack.Cea608 or EmbeddedTrack.MatroskaWebVtt);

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
        return $"-map 0:{track.Stream} -c:s {format} -fs {CaptionTrack.MaxFileBytes} {NameOf(track)}".Split(' ');
    }

    /// <summary>Only the total time is limited: ffmpeg reports no progress between two cues.</summary>
    private Task RunAsync(IEnumerable<string> arguments, string? source, CancellationToken ct)
    {
        var command = FfmpegCommand.Of(settings, [.. FfmpegArguments.Quiet, .. arguments], workDir, source);
        return ffmpeg.RunAsync(command with { StallTimeout = command.TotalTimeout }, ct);
    }
}
