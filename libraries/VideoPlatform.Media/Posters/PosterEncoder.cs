using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Posters;

/// <summary>Makes posters in the sandbox. Only pixels reach the result, so it has none of the input's metadata.</summary>
public sealed class PosterEncoder(FfmpegRunner ffmpeg)
{
    public const int MaxShortSide = 720;
    private const int MaxLongSide = 1920;
    private const string InputName = "input";
    private const string OutputName = "poster.jpg";

    /// <summary>Players report a frame's time rounded.</summary>
    private const double RoundingSeconds = 0.002;

    private static readonly MediaSettings _limits = new() { StallTimeoutSeconds = 20, TaskTimeoutSeconds = 20 };

    /// <exception cref="MediaFailureException">The image cannot be decoded, or not within the limits.</exception>
    public Task<byte[]> FromImageAsync(ReadOnlyMemory<byte> image, CancellationToken ct)
    {
        var header = ImageHeader.Read(image.Span) ?? throw new MediaUnusableException("The file is not a JPEG, PNG or WebP image.");
        var factor = $"min(1,min({MaxShortSide}/min(iw,ih),{MaxLongSide}/max(iw,ih)))";
        string[] filters =
        [
            $"scale='max(1,round(iw*{factor}))':'max(1,round(ih*{factor}))':flags=bicubic,format=gbrap,premultiply=inplace=1",
            .. header.Orientation is { } orientation ? [GeometryFilters.Turn(orientation)] : Array.Empty<string>(),
        ];
        return EncodeAsync(image, header.Demuxer, string.Join(',', filters), ct);
    }

    /// <summary>Takes the frame that is on screen at a time.</summary>
    /// <param name="track">An initialization segment, followed by the segment that has this time.</param>
    /// <exception cref="MediaFailureException">ffmpeg failed.</exception>
    public async Task<byte[]> FromFrameAsync(byte[] track, double seconds, CancellationToken ct)
    {
        using MemoryStream file = new(track);
        FragmentReader reader = new(file);
        var init = await reader.ReadInitAsync(ct);
        var time = ((seconds + RoundingSeconds) * init.Timescale) + init.Delay;
        var shown = (await reader.ReadFragmentAsync(ct))?.Count(sample => sample.Presentation <= time) ?? 0;
        return await EncodeAsync(track, "mov", $"trim=start_frame={Math.Max(0, shown - 1)}", ct);
    }

    private async Task<byte[]> EncodeAsync(ReadOnlyMemory<byte> input, string demuxer, string filters, CancellationToken ct)
    {
        var folder = Path.Combine(Path.GetTempPath(), $"videoplatform-poster-{Guid.NewGuid():N}");
        SandboxFiles.CreatePassage(folder);
        try
        {
            var (path, workDir) = (Path.Combine(folder, InputName), FfmpegRunner.CreateWorkDir(folder));
            await File.WriteAllBytesAsync(path, input, ct);
            SandboxFiles.LetRead(path);
            string[] arguments =
            [
                .. FfmpegArguments.Quiet,
                .. FfmpegArguments.BoundedPictures,
                .. $"-filter_threads 1 -threads 1 -protocol_whitelist file -noautorotate -f {demuxer} -i".Split(' '),
                FfmpegArguments.FileUrl(path),
                .. $"-frames:v 1 -vf sidedata=delete,{filters},scale={ColourFilters.ToJpeg},setsar=1".Split(' '),
                .. EncoderProfile.Jpeg(3),
                OutputName,
            ];
            var messages = await ffmpeg.RunAsync(FfmpegCommand.Of(_limits, arguments, workDir, path), ct);
            return await OutputFile.ReadAsync(Path.Combine(workDir, OutputName), ct) is { Length: > 0 } jpeg
                ? jpeg
                : throw new MediaUnusableException("The image cannot be decoded.", messages);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }
}
