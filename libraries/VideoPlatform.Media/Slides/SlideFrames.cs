using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Slides;

/// <summary>Has ffmpeg decode frames of published segments, in a work folder of its own. Times count from the first segment.</summary>
internal sealed class SlideFrames(FfmpegRunner ffmpeg, MediaSettings settings, string scratch) : IDisposable
{
    /// <summary>The image for Tesseract, in <see cref="WorkDir"/>.</summary>
    public const string Page = "page.pgm";

    private const string Rendition = "rendition.mp4";

    /// <summary>
    /// Tesseract separates text from its background by one threshold, and so misses a light heading on a dark bar. The difference from the
    /// surroundings makes all text dark on white.
    /// </summary>
    private const string Legible =
        "scale=1920:1200:force_original_aspect_ratio=decrease:force_divisible_by=8,format=gray,split[text][all];"
        + "[all]scale=iw/2:ih/2:flags=area,median=radius=24,scale=iw*2:ih*2:flags=neighbor[ground];"
        + "[text][ground]blend=all_mode=difference,lut=y='255-min(255,1.5*val)'";

    public string WorkDir { get; } = FfmpegRunner.CreateWorkDir(scratch);

    /// <summary>Where the caller puts an initialization segment and its segments.</summary>
    public string RenditionPath => Path.Combine(WorkDir, Rendition);

    public async Task<IReadOnlyList<SmallFrame>> ReadSmallAsync(double start, double seconds, CancellationToken ct)
    {
        var count = (int)Math.Ceiling(seconds * SlideDetector.FramesPerSecond);
        var filters = $"{From(start)},scale={SmallFrame.Width}:{SmallFrame.Height}:flags=area,format=gray";
        // After setpts, ffmpeg 7.1 would otherwise repeat frames to reach another rate.
        await RunAsync($"-vf {filters} -fps_mode passthrough -frames:v {count} -f rawvideo frames".Split(' '), ct);
        var pixels = await OutputFile.ReadAsync(Path.Combine(WorkDir, "frames"), ct) ?? [];
        return
        [
            .. Enumerable
                .Range(0, pixels.Length / SmallFrame.Bytes)
                .Select(index => new SmallFrame(pixels.AsMemory(index * SmallFrame.Bytes, SmallFrame.Bytes))),
        ];
    }

    /// <summary>Writes <see cref="Page"/>.</summary>
    /// <returns>The same frame as a JPEG of at most 480 by 360 pixels.</returns>
    public async Task<byte[]> ExtractAsync(double seconds, CancellationToken ct)
    {
        var graph =
            $"{From(seconds)},trim=end_frame=1,split[a][b];[a]{Legible}[page];"
            + $"[b]scale=480:360:force_original_aspect_ratio=decrease:flags=lanczos:{ColourFilters.ToJpeg},setsar=1[picture]";
        var outputs = $"-map [page] -frames:v 1 -c:v pgm -f image2pipe {Page} -map [picture] -frames:v 1".Split(' ');
        await RunAsync(["-filter_complex", graph, .. outputs, .. EncoderProfile.Jpeg(6), "picture"], ct);
        return await OutputFile.ReadAsync(Path.Combine(WorkDir, "picture"), ct) is { Length: > 0 } picture
            ? picture
            : throw new MediaUnusableException("The media could not be decoded.");
    }

    public void Dispose() => Directory.Delete(WorkDir, recursive: true);

    /// <summary>Gives the frames that are on screen at regular times from the start on, also where a rendition has few frames.</summary>
    private static string From(double start)
    {
        // The frames are first moved so that the start falls on a whole second.
        var (rate, whole) = (SlideDetector.FramesPerSecond, (int)Math.Ceiling(start));
        var shift = (int)((whole - start) * 1000);
        return $"setpts=PTS-STARTPTS+{shift}/1000/TB,fps={rate}:start_time=0:round=up,tpad=stop_mode=clone:stop=-1,"
            + $"trim=start_frame={whole * rate},setpts=PTS-STARTPTS";
    }

    private Task<string> RunAsync(string[] output, CancellationToken ct)
    {
        var input = $"-filter_threads 1 -filter_complex_threads 1 -threads 1 -ignore_editlist 1 -i {Rendition}".Split(' ');
        string[] arguments = [.. FfmpegArguments.Quiet, .. FfmpegArguments.Input("mov"), .. input, .. output];
        return ffmpeg.RunAsync(FfmpegCommand.Of(settings, arguments, WorkDir, null), ct);
    }
}
