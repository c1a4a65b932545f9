using System.Text.Json.Serialization;
using Lifecycle.Contracts.Media;
using VideoPlatform.Media.Encoders;

namespace VideoPlatform.Media;

/// <summary>
/// Everything that determines the output: the same source and settings give the same bytes. A plan carries its settings, so that all chunks
/// of a video use the same ones, regardless of the worker's configuration.
/// </summary>
public sealed record MediaSettings
{
    /// <summary>Target length of a segment. Actual segments end at a frame and differ by up to a fifth.</summary>
    public double SegmentSeconds { get; init; } = 6;

    /// <summary>The cuts of another version to use instead, in ticks from the origin.</summary>
    internal IReadOnlyList<long>? SegmentStarts { get; init; }

    /// <summary>Segments in a chunk. The last few chunks of a video have one each, so that workers finish together.</summary>
    public int ChunkSegments { get; init; } = 2;

    /// <summary>
    /// Maximum number of segments at the beginning that are encoded in one small rendition first, so that the video can be played early. 0
    /// disables this.
    /// </summary>
    public int OpeningSegments { get; init; }

    /// <summary>Segments in each task of long audio (ADR 54). 0 encodes all audio in one task.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int AudioPartSegments { get; init; }

    /// <summary>Whether a viewer waits for this run. It changes the priority of ffmpeg, and never the output.</summary>
    internal bool IsAwaited { get; init; }

    /// <summary>The part of the source that is encoded.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public SourceRange Range { get; init; }

    public AudioCorrection? AudioCorrection { get; init; }

    /// <summary>Whether audio tasks also measure <see cref="TrackLevels"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool MeasuresAudio { get; init; }

    internal bool Trims => Range != SourceRange.Whole;

    /// <summary>Whether the range has a cut between two parts.</summary>
    internal bool Joins => Range.Parts().Count > 1;

    /// <summary>The time before the first part.</summary>
    internal long SkippedTicks => (long)Math.Round(Range.ToSource(0) * VideoPlan.Timescale);

    /// <summary>The time between the parts. ffmpeg reports no progress while it decodes that.</summary>
    internal double CutSeconds => Range.Parts() is [var first, .., var last] ? last.Skipped - first.Skipped : 0;

    /// <summary>ffmpeg's name of the video encoder of <see cref="DefaultEncoding"/>.</summary>
    public string VideoCodec { get; init; } = "libx264";

    /// <summary>Average video bit rate in bit/s, or <see langword="null"/> for constant quality below the rung's maximum rate.</summary>
    public long? VideoBitrate { get; init; }

    /// <summary>ffmpeg's name of the audio encoder: aac, cut into segments, or libopus, in one file.</summary>
    public string AudioCodec { get; init; } = "aac";

    /// <summary>A source is copied instead of encoded if none of its segments has more bytes than this. 0 disables copying.</summary>
    public int CopiedSegmentBytes { get; init; }

    /// <summary>From this size on, an MP4 is planned from its index and fetched in parts. A smaller one arrives sooner whole.</summary>
    public long MinIndexedBytes { get; init; } = 32 << 20;

    /// <summary>Number of chunks, from the first on, with a candidate for the poster.</summary>
    public int PosterCandidates { get; init; } = 4;

    /// <summary>x264's preset. The other encoders use its position in the list of presets.</summary>
    public string Preset { get; init; } = "veryfast";

    /// <summary>x264's constant rate factor. Each rung's maximum rate caps it.</summary>
    public double Crf { get; init; } = 22;

    /// <summary>For rungs without their own.</summary>
    internal VideoEncoding DefaultEncoding =>
        new(VideoCodec, "yuv420p", Preset, EncoderProfile.Codec(VideoCodec).CrfLike(Crf), VideoBitrate) { Tuning = Tuning };

    /// <inheritdoc cref="VideoEncoding.Tuning"/>
    public string? Tuning { get; init; }

    /// <summary>Threads of the decoder and of each encoder. x264 produces other bytes with another number.</summary>
    public int Threads { get; init; } = 1;

    /// <summary>Candidate rungs, best first.</summary>
    public IReadOnlyList<LadderRung> Ladder { get; init; } = LadderRung.Default;

    /// <summary>Whether the top rendition has the source's size, up to the highest rung, and caps follow the frame rate.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool FitsLadder { get; init; }

    /// <summary>Whether rungs that add nothing for the source are left out.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool DropsRungs { get; init; }

    /// <summary>Whether the ladder and the frames that are encoded depend on how much moves in the source (ADR 86).</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool FollowsContent { get; init; }

    /// <summary>Whether H.264 that is fit for streaming becomes the top rendition without encoding.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool CopiesVideo { get; init; }

    /// <summary>Whether audio gets the video's delay. Players need that, but not ffmpeg when it muxes the tracks into a file.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool PrimesAudio { get; init; }

    /// <summary>AAC bit rate for two channels; one channel gets half.</summary>
    public int AudioKbps { get; init; } = 128;

    public int StoryboardTiles { get; init; } = 100;

    /// <summary>Maximum width and height of a tile, in pixels.</summary>
    public int TileSize { get; init; } = 160;

    public const int DefaultMaxDurationSeconds = 12 * 3600;

    public double MaxDurationSeconds { get; init; } = DefaultMaxDurationSeconds;

    /// <summary>Whether a longer source ends at <see cref="MaxDurationSeconds"/>, as a recording does. Otherwise it is refused.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool EndsAtMaxDuration { get; init; }

    /// <summary>
    /// Maximum number of pictures in the source: the longest video at 120 a second. Planning keeps the time of each in memory.
    /// </summary>
    public int MaxFrames { get; init; } = 12 * 3600 * 120;

    /// <summary>Maximum of the source's longer side, in pixels.</summary>
    public int MaxSide { get; init; } = 8192;

    public int MaxStreams { get; init; } = 64;

    /// <summary>Audio tracks that become renditions; further ones are left out.</summary>
    public int MaxAudioTracks { get; init; } = 8;

    /// <summary>Time without progress after which a process is killed.</summary>
    public double StallTimeoutSeconds { get; init; } = 120;

    /// <summary>Time after which a process is killed even if it makes progress.</summary>
    public double TaskTimeoutSeconds { get; init; } = 3600;

    /// <summary>Returns these settings for a version that is streamed. See docs/media/encoding.md.</summary>
    /// <param name="namesRungs">Whether the operator has chosen the rungs.</param>
    public MediaSettings ForStreaming(bool namesRungs = false) =>
        (Preset == "veryfast" ? this with { Tuning = "bframes=5:rc-lookahead=20", Crf = 23 } : this) with
        {
            FitsLadder = true,
            DropsRungs = !namesRungs,
            FollowsContent = true,
            CopiesVideo = true,
            PrimesAudio = true,
            MeasuresAudio = true,
        };
}

/// <param name="ShortSide">The shorter side of the picture in pixels, so that portrait video gets the same rungs.</param>
/// <param name="MaxKbps">VBV maximum rate. Adjacent rungs are 1.5-2 times apart.</param>
public sealed record LadderRung(int ShortSide, int MaxKbps, VideoEncoding? Encoding = null)
{
    public static IReadOnlyList<LadderRung> Default { get; } =
    [new(2160, 16_000), new(1440, 9_000), new(1080, 5_000), new(720, 2_800), new(480, 1_500), new(360, 850), new(240, 450)];

    /// <summary>Returns the default rungs with these shorter sides, or all of them if none are given.</summary>
    public static IReadOnlyList<LadderRung> Of(ICollection<int> shortSides) =>
        shortSides.Count == 0 ? Default : [.. Default.Where(rung => shortSides.Contains(rung.ShortSide))];
}
