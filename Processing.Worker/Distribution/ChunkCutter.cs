using Storage.Protocol;
using VideoPlatform.Media.Encoders;

namespace Processing.Worker.Distribution;

/// <summary>
/// Cuts encoded tracks into chunks for the chunk store. Each chunk is fragmented MP4 with its own initialization and absolute times, so
/// that it plays alone, and all chunks joined are one stream.
/// </summary>
public sealed class ChunkCutter(FfmpegRunner ffmpeg)
{
    private const string Names = "chunk-%05d.mp4";

    /// <param name="write">Writes the tracks into a folder, under the file names of <see cref="MuxArguments"/>.</param>
    /// <returns>
    /// The chunks' paths in order. The same tracks always give the same bytes. Another user can write to their folder, so read them with
    /// <see cref="OutputFile"/>.
    /// </returns>
    /// <exception cref="MediaFailureException">The tracks could not be cut, or a chunk is too large.</exception>
    public async Task<IReadOnlyList<string>> CutAsync(MediaPlan plan, string scratchDir, Func<string, Task> write, CancellationToken ct)
    {
        var workDir = FfmpegRunner.CreateWorkDir(scratchDir);
        await write(workDir);
        var arguments = MuxArguments.Chunks(plan, ChunkLimits.ChunkSeconds, Names);
        await ffmpeg.RunAsync(
            FfmpegCommand.Of(plan.Settings, arguments, workDir, Path.Combine(workDir, MuxArguments.FirstInput(plan))),
            ct
        );
        string[] chunks = [.. Directory.EnumerateFiles(workDir, "chunk-*.mp4").Order(StringComparer.Ordinal)];
        if (chunks.Length == 0 || chunks.Any(path => LengthOf(path) > ChunkLimits.ChunkBytes))
        {
            throw new MediaFailureException(
                new(FailureCategory.Unknown, $"ffmpeg wrote no chunks, or one larger than the limit of {ChunkLimits.ChunkBytes} bytes.", "")
            );
        }

        return chunks;
    }

    private static long LengthOf(string path)
    {
        using var file = OutputFile.OpenRead(path);
        return file.Length;
    }
}
