using System.Text.Json.Serialization;
using Lifecycle.Contracts.Media;
using Microsoft.AspNetCore.Http.Extensions;
using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Ffmpeg;
using VideoPlatform.Media.Planning;

namespace VideoPlatform.Media;

/// <summary>What a source's container declares: the part of <see cref="SourceInfo"/> that clients see.</summary>
/// <param name="VideoCodec">ffprobe's name, or <see langword="null"/> without a picture.</param>
public sealed record SourceFacts(
    [property: JsonPropertyName("durationSeconds")] double DurationSeconds,
    [property: JsonPropertyName("videoCodec")] string? VideoCodec,
    int Width,
    int Height,
    IReadOnlyList<MediaWarning>? Warnings = null,
    [property: JsonPropertyName("untrimmedSeconds")] double? UntrimmedSeconds = null
);

/// <summary>
/// Inspects a stored source without reading all of it: only its beginning, its end and an MP4's index. ffprobe reads these parts from a
/// sparse file in the sandbox, so a film of 20 GB costs no more than one of 20 MB.
/// </summary>
public sealed class SourceInspector(FfmpegRunner ffmpeg)
{
    private const long HeadBytes = 8 << 20;
    private const long TailBytes = 4 << 20;

    /// <summary>The index of a three-hour film has about 10 MiB.</summary>
    private const long MaxIndexBytes = 64 << 20;

    /// <summary>Detects the sandbox, so that the first inspection does not have to.</summary>
    public Task PrepareAsync(CancellationToken ct) => ffmpeg.PrepareAsync(ct);

    /// <param name="openAsync">Opens the source at an offset. Returns <see langword="null"/> if it no longer exists.</param>
    /// <returns><see langword="null"/> if the source has no declared duration, is not a video or no longer exists.</returns>
    public async Task<SourceFacts?> InspectAsync(long bytes, Func<long, CancellationToken, Task<Stream?>> openAsync, CancellationToken ct)
    {
        var folder = Path.Combine(Path.GetTempPath(), $"videoplatform-look-{Guid.NewGuid():N}");
        SandboxFiles.CreatePassage(folder);
        try
        {
            var path = Path.Combine(folder, "source");
            if (!await CopyEndsAsync(path, bytes, openAsync, ct))
            {
                return null;
            }
            SandboxFiles.LetRead(path);
            SourceProbe prober = new(ffmpeg, new MediaSettings(), FfmpegRunner.CreateWorkDir(folder));
            var probe = await prober.ProbeUploadAsync(path, ct);
            return probe.DurationSeconds > 0
                ? new(probe.DurationSeconds, probe.Video?.CodecName, probe.Video?.Width ?? 0, probe.Video?.Height ?? 0)
                : null;
        }
        catch (MediaFailureException)
        {
            return null; // the plan task reports the reason
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static async Task<bool> CopyEndsAsync(
        string path,
        long bytes,
        Func<long, CancellationToken, Task<Stream?>> openAsync,
        CancellationToken ct
    )
    {
        await using FileStream file = new(path, FileMode.CreateNew, FileAccess.ReadWrite);
        file.SetLength(bytes);
        if (!await CopyAsync(0, Math.Min(bytes, HeadBytes)))
        {
            return false;
        }
        if (bytes <= HeadBytes)
        {
            return true;
        }
        var tail = Math.Max(HeadBytes, bytes - TailBytes);
        return await CopyAsync(
            await IndexAsync(file, ct) is { } index && index < tail && bytes - index <= MaxIndexBytes ? index : tail,
            bytes
        );

        async Task<bool> CopyAsync(long from, long to)
        {
            if (await openAsync(from, ct) is not { } source)
            {
                return false;
            }
            await using (source)
            {
                file.Position = from;
                await StreamCopyOperation.CopyToAsync(source, file, to - from, bufferSize: 256 << 10, ct);
            }

            return file.Position == to;
        }
    }

    /// <returns>Offset of the box after an MP4's media data, or <see langword="null"/> if there is none after the head.</returns>
    private static async Task<long?> IndexAsync(FileStream file, CancellationToken ct)
    {
        await foreach (var (offset, box) in BoxHeader.ReadAsync(file, ct))
        {
            if (offset + BoxHeader.MaxLength > HeadBytes || !box.Type.All(char.IsAsciiLetterOrDigit))
            {
                return null;
            }
            if (box.Length > HeadBytes - offset)
            {
                return box.Length < file.Length - offset ? offset + box.Length : null;
            }
        }
        return null;
    }
}
