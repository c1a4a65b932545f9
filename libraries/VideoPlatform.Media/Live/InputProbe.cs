using FFMpegCore;
using VideoPlatform.Media.Ffmpeg;
using VideoPlatform.Media.Live.Matroska;
using VideoPlatform.Media.Planning;

namespace VideoPlatform.Media.Live;

/// <summary>Probes the beginning of an input with ffprobe. The bytes read are kept for the encoder.</summary>
internal sealed class InputProbe(FfmpegRunner ffmpeg, TimeProvider time)
{
    public const int MaxBytes = 8 << 20;

    /// <summary>Enough pictures to find their rate.</summary>
    private static readonly TimeSpan _first = TimeSpan.FromMilliseconds(700);

    /// <summary>Parameter sets come with each key frame at the latest.</summary>
    private static readonly TimeSpan _most = TimeSpan.FromSeconds(8);

    private static readonly MediaSettings _limits = new() { StallTimeoutSeconds = 60 };

    /// <summary>Whether a failure that may not be the input's, such as a killed ffprobe, is thrown and refuses nothing.</summary>
    public bool ThrowsIfUnsure { get; init; }

    /// <param name="folder">For the probed file. ffprobe's user must have access.</param>
    public async Task<IMediaAnalysis> ProbeAsync(EncoderQueue input, string folder, CancellationToken ct)
    {
        var path = Path.Combine(folder, "probe.ts");
        await using FileStream file = new(path, FileMode.Create, FileAccess.Write, FileShare.Read);
        List<byte[]> read = [];
        Av1Remuxer remuxer = new();
        for (var until = _first; ; until += _first)
        {
            var (isWhole, begun) = (false, time.GetTimestamp()); // the time that ffprobe takes does not count against the input
            while (!isWhole && time.GetElapsedTime(begun) < _first)
            {
                if (file.Length < MaxBytes && await input.NextAsync(ct) is { } bytes)
                {
                    read.Add(bytes);
                    await file.WriteAsync(remuxer.Add(bytes), ct);
                }
                else
                {
                    isWhole = true; // no more input can be read
                }
            }

            await file.FlushAsync(ct);
            if (await AskAsync(path, remuxer.Format, folder, ct) is { Video: not null } probe)
            {
                input.PutBack(read);
                return probe;
            }
            if (isWhole || until >= _most)
            {
                throw new InputRefusedException("The input has no video that can be decoded. Set the encoder to H.264.");
            }
        }
    }

    private async Task<IMediaAnalysis?> AskAsync(string path, string format, string folder, CancellationToken ct)
    {
        try
        {
            return await new SourceProbe(ffmpeg, _limits, folder, niceness: 0).ProbeAsync(path, format, ct);
        }
        catch (MediaFailureException failure)
            when (ThrowsIfUnsure
                    ? failure.Failure.Category is FailureCategory.Media
                    : failure.Failure.Category is not (FailureCategory.Storage or FailureCategory.Timeout)
            )
        {
            return null;
        }
    }
}
