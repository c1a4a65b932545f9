using System.Text.Json;
using Lifecycle.Contracts.Jobs;
using Lifecycle.Store.Jobs;
using Processing.Worker.Tasks;
using Storage.Protocol;

namespace Processing.Worker.Transcoding;

internal static class JobSettings
{
    /// <summary>
    /// Fits a chunk of the chunk store even if it is the last one, which can be a sixth longer, and the rate control fills its buffer once
    /// more: 11.7 s x (1,150 + 128) kbit/s + 1,150 kbit = 2.01 MB, of 2.10 MB.
    /// </summary>
    private static readonly LadderRung _chunkSize = new(480, 1_150);

    /// <summary>A rung above every source: the picture keeps its size, and the bit rate follows from it.</summary>
    private static readonly LadderRung _sourceSize = new(4320, 45_000);

    public static MediaSettings Ingest(WorkerOptions options) =>
        Common(options).ForStreaming(namesRungs: options.Heights.Count > 0) with
        {
            OpeningSegments = options.OpeningSegments,
        };

    /// <summary>
    /// For the chunk store: a video is copied if its ten-second segments fit a chunk, and otherwise encoded in one rendition that always
    /// fits.
    /// </summary>
    public static MediaSettings Distribute(WorkerOptions options) =>
        Common(options) with
        {
            SegmentSeconds = ChunkLimits.ChunkSeconds,
            CopiedSegmentBytes = ChunkLimits.ChunkBytes,
            Ladder = [_chunkSize],
            MaxAudioTracks = 1,
            StoryboardTiles = 0,
            PosterCandidates = 0,
        };

    public static MediaSettings Transcode(WorkerOptions options, TranscodeConfig config) =>
        Common(options) with
        {
            Preset = config.Preset ?? options.Preset,
            VideoCodec = config.Codec,
            VideoBitrate = config.Bitrate,
            AudioCodec = config.OutputFormat == "webm" ? "libopus" : "aac",
            Ladder =
            [
                config.Resolution is { } resolution
                    ? LadderRung.Default.Single(rung => rung.ShortSide == TranscodeFormats.Resolutions[resolution])
                    : _sourceSize,
            ],
            StoryboardTiles = 0,
            PosterCandidates = 0,
        };

    private static MediaSettings Common(WorkerOptions options) =>
        new()
        {
            Preset = options.Preset,
            Threads = options.Threads,
            Ladder = LadderRung.Of(options.Heights),
        };

    public static async Task<TranscodeConfig> TranscodeConfigAsync(this JobStore jobs, ClaimedTask task, CancellationToken ct) =>
        JsonSerializer.Deserialize((await jobs.ConfigAsync(task.JobId, ct))!, JobJson.Default.TranscodeConfig)!;
}
