using FFMpegCore;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Planning;

/// <summary>How much of the picture changes within a few frames, at some points of a source (ADR 86). Parts are from 0 to 1.</summary>
/// <param name="UsualPart">The median of the points.</param>
/// <param name="BusyPart">That of the second busiest point. The busiest can be a transition between two slides.</param>
internal sealed record SourceMotion(double UsualPart, double BusyPart)
{
    public const int Points = 5;

    /// <summary>The frames that are decoded at each point, from a key frame on.</summary>
    private const int Frames = 6;

    /// <summary>The packets that a decoder can need for them.</summary>
    private const int Packets = Frames + 16;

    /// <summary>A shorter video has too little to gain.</summary>
    private const int MinSegments = 4;

    private const int Width = 256;
    private const int Height = 144;
    private const int Block = 4;

    /// <summary>The sum of a changed block's differences. The noise of compressed slides stays below it at this size.</summary>
    private const int MinChange = 9;

    /// <summary>If so much changes in the middle of the video, the other points are not read.</summary>
    private const double FilmPart = 0.5;

    /// <summary>Predicted frames that take at most this part of their key frame's bytes prove that little moves.</summary>
    private const double MaxQuietBytes = 0.02;

    /// <summary>A part of the picture that moves takes about a quarter of its bytes in a key frame.</summary>
    private const double PartPerBytes = 4;

    /// <summary>Uneven, so that slides that change at a steady pace cannot have a transition at every point.</summary>
    private static readonly double[] _places = [0.074, 0.287, 0.537, 0.694, 0.922];

    private static readonly SourceMotion _film = new(1, 1);

    /// <param name="index">Set if only a part of the source has been fetched.</param>
    /// <returns><see langword="null"/> if the settings do not ask for it, or the video is short, or ffmpeg fails.</returns>
    public static async Task<SourceMotion?> ReadAsync(
        FfmpegRunner ffmpeg,
        MediaSettings settings,
        SourceFile source,
        (IMediaAnalysis Probe, double Seconds, GopIndex Gops) video,
        Mp4Index? index,
        string workDir,
        CancellationToken ct
    )
    {
        var (start, end) = (settings.Range.Start, Math.Min(settings.Range.End ?? video.Seconds, video.Seconds));
        if (!settings.FollowsContent || video.Probe.Video is not { } stream || end - start < MinSegments * settings.SegmentSeconds)
        {
            return null;
        }
        var points = PointsBetween(start, end);
        if (Of(points.Select(point => PartByBytes(video.Gops, point, stream))) is { BusyPart: <= MaxQuietBytes * PartPerBytes } quiet)
        {
            return quiet;
        }
        try
        {
            var middle = (await PartsAsync([Points / 2]))[0];
            if (middle >= FilmPart)
            {
                return _film;
            }
            // Starting ffmpeg costs as much as a point, and more decoders in one process would exceed its memory for 8K.
            var others = await Task.WhenAll(Enumerable.Range(0, Points).Except([Points / 2]).Chunk(2).Select(PartsAsync));
            return Of(others.SelectMany(pair => pair).Append(middle));
        }
        catch (MediaFailureException failure) when (failure.Failure.Category is not (FailureCategory.Storage or FailureCategory.Timeout))
        {
            return null; // the video can do without this, and its chunks report what is wrong with it
        }

        async Task<double[]> PartsAsync(int[] chosen)
        {
            await source.FetchAsync(index?.RangesAt(chosen.Select(point => points[point]), Packets) ?? [], ct);
            string[] arguments =
            [
                .. FfmpegArguments.Quiet,
                .. "-copyts -filter_threads 1".Split(' '),
                .. chosen.SelectMany(point => Input(source.Path, video.Probe.Demuxer, points[point])),
                .. chosen.SelectMany((point, input) => Output(input, stream.Index, NameOf(point))),
            ];
            await ffmpeg.RunAsync(FfmpegCommand.Of(settings, arguments, workDir, source.Path), ct);
            return await Task.WhenAll(
                chosen.Select(async point => ChangedPart(await OutputFile.ReadAsync(Path.Combine(workDir, NameOf(point)), ct) ?? []))
            );
        }
    }

    public static double[] PointsBetween(double start, double end) => [.. _places.Select(place => start + (place * (end - start)))];

    private static SourceMotion Of(IEnumerable<double> parts)
    {
        double[] ordered = [.. parts.Order()];
        return new(ordered[Points / 2], ordered[^2]);
    }

    /// <summary>Spares the decoder, which would delay the first frame. Many bytes prove nothing: they can be padding or noise.</summary>
    private static double PartByBytes(GopIndex gops, double seconds, VideoStream stream)
    {
        var unchangedBytes = 20 + (stream.Size.Width / 200.0 * stream.Size.Height / 200); // as x264 writes them
        return gops.SizesAt(seconds) is (var predicted, > 0 and var key) ? PartPerBytes * Math.Max(0, predicted - unchangedBytes) / key : 1;
    }

    /// <summary>Compares the second frame with the last. A key frame differs from those after it even if nothing moves.</summary>
    private static double ChangedPart(byte[] frames)
    {
        const int Pixels = Width * Height;
        if (frames.Length < 3 * Pixels)
        {
            return 1;
        }
        var sums = new int[Pixels / Block / Block];
        for (var pixel = 0; pixel < Pixels; pixel++)
        {
            var block = (pixel / Width / Block * (Width / Block)) + (pixel % Width / Block);
            sums[block] += Math.Abs(frames[Pixels + pixel] - frames[frames.Length - Pixels + pixel]);
        }
        return (double)sums.Count(sum => sum >= MinChange) / sums.Length;
    }

    private static string NameOf(int point) => $"motion-{point}.gray";

    private static string[] Input(string path, string demuxer, double seconds) =>
        [
            .. FfmpegArguments.Input(demuxer),
            .. $"-threads 1 -noaccurate_seek -ss {seconds:0.000} -i".Split(' '),
            FfmpegArguments.FileUrl(path),
        ];

    private static string[] Output(int input, int stream, string name) =>
        [
            .. $"-map {input}:{stream} -frames:v {Frames} -fps_mode passthrough -enc_time_base 1/{VideoPlan.Timescale}".Split(' '),
            .. $"-vf scale={Width}:{Height}:flags=area,format=gray -f rawvideo {name}".Split(' '),
        ];
}
