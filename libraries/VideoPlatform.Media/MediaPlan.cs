using System.Text.Json.Serialization;
using Lifecycle.Contracts.Media;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Optimizing;

namespace VideoPlatform.Media;

/// <summary>
/// Everything that a version's tasks need to know about the source. They share one plan, so their results join exactly. Serialized with
/// <see cref="MediaEngineJson"/>.
/// </summary>
public sealed record MediaPlan : IJsonOnDeserialized
{
    private VideoPlan? _video;

    public required MediaSettings Settings { get; init; }

    public required SourceInfo Source { get; init; }

    /// <summary>The source in Matroska, for chunk and audio tasks, if its own container has no exact index.</summary>
    public MediaFile? Normalized { get; init; }

    /// <summary>The poster of a source without video.</summary>
    public MediaFile? Cover { get; init; }

    /// <summary><see langword="null"/> in plans of earlier releases.</summary>
    public SourceAccount? Account { get; init; }

    public OptimizationPlan? Optimization { get; init; }

    /// <summary>The files that the plan task made.</summary>
    internal IEnumerable<MediaFile> Files => new[] { Normalized, Cover }.OfType<MediaFile>().Concat(Copied?.Files ?? []);

    /// <summary>The copied tracks, if the source needs no encoding. There are no chunk and audio tasks then.</summary>
    public CopiedTracks? Copied { get; init; }

    /// <summary>Which bytes of the source each segment needs, or <see langword="null"/> if every task needs all.</summary>
    public SourceLayout? Layout { get; init; }

    /// <summary>Demuxer for the file that chunk and audio tasks read.</summary>
    public required string Demuxer { get; init; }

    /// <summary>Source time that becomes 0 in the output, in ticks of 1/90000 s: the start of the first track.</summary>
    public required long OriginTicks { get; init; }

    /// <summary>Time from 0 to the end of the longest track.</summary>
    public required double DurationSeconds { get; init; }

    /// <summary><see langword="null"/> for a source without video.</summary>
    public VideoPlan? Video
    {
        get => _video;
        init => _video = value;
    }

    /// <summary>The default track first.</summary>
    public required IReadOnlyList<AudioTrackPlan> Audio { get; init; }

    /// <summary>Empty if there is no video or it was copied.</summary>
    public required IReadOnlyList<ChunkPlan> Chunks { get; init; }

    /// <summary>Returns where an audio rendition ends, in seconds: not before the picture, unless the sound was copied.</summary>
    public double EndOf(AudioTrackPlan track) =>
        Copied is null ? Math.Max(track.EndSeconds, VideoPlan.SecondsOf(Video?.EndTicks ?? 0)) : track.EndSeconds;

    [JsonIgnore]
    public bool NeedsAudioTask => Audio.Count > 0 && Copied is null;

    /// <summary>Whether the video can be played before the chunks of the whole ladder have begun.</summary>
    [JsonIgnore]
    public bool HasOpening => Chunks is [{ Renditions: not null }, ..];

    internal bool CopiesTop => Video?.Renditions is [{ IsCopied: true }, ..];

    /// <summary>
    /// Returns the plan with this delay. Audio gets the same, so that both stay together in players that ignore edit lists (ADR 63).
    /// </summary>
    internal MediaPlan WithDelay(int ticks) =>
        this with
        {
            Video = Video! with { Delay = ticks },
            Audio = Settings.PrimesAudio
                ? [.. Audio.Select(each => each with { Priming = (int)AudioPart.SampleAt(ticks, each.SampleRate) })]
                : Audio,
        };

    /// <summary>Returns the plan that encodes the top rendition after all, in the same segments and chunks.</summary>
    internal MediaPlan WithoutCopy() =>
        CopiesTop
            ? this with
            {
                Video = Video! with { Renditions = [.. Video.Renditions.Select(each => each with { IsCopied = false })] },
                Account = Account?.With(SourceAccount.TopRendition("the copy failed the checks of its frames and codec parameters")),
            }
            : this;

    /// <summary>Plans of earlier releases have codec and quality only in their settings.</summary>
    void IJsonOnDeserialized.OnDeserialized()
    {
        if (_video is { Renditions: [{ Encoding: null }, ..] and var renditions })
        {
            _video = _video with { Renditions = [.. renditions.Select(each => each with { Encoding = Settings.DefaultEncoding })] };
        }
    }

    /// <summary>Returns the plan with only the renditions that a chunk encodes.</summary>
    internal MediaPlan For(ChunkPlan chunk) =>
        chunk.Renditions is { } names
            ? this with
            {
                Video = Video! with { Renditions = [.. Video.Renditions.Where(rendition => names.Contains(rendition.Name))] },
            }
            : this;
}

/// <summary>What the probe found. Stored as the version's probe data.</summary>
/// <param name="DurationSeconds">What the container declares, or the length that plays if that differs noticeably.</param>
/// <param name="Width">Coded width, or 0 without video.</param>
/// <param name="Rotation">Clockwise rotation for display, in degrees.</param>
public sealed record SourceInfo(
    string Container,
    long Bytes,
    double DurationSeconds,
    string? VideoCodec,
    string? PixelFormat,
    int Width,
    int Height,
    int Rotation,
    IReadOnlyList<string> AudioCodecs
)
{
    public EmbeddedSubtitles? Subtitles { get; init; }

    /// <summary>Set when the version is finished.</summary>
    public IReadOnlyList<MediaWarning>? Warnings { get; init; }

    /// <summary>Set when the version is finished, if all its audio was measured.</summary>
    public IReadOnlyList<TrackLevels>? Levels { get; init; }

    /// <summary>In source time; <see langword="null"/> if the file has none.</summary>
    public IReadOnlyList<VideoChapter>? Chapters { get; init; }

    /// <summary>The whole length of a trimmed source. <see cref="DurationSeconds"/> is then that of the part.</summary>
    public double? UntrimmedSeconds { get; init; }
}

/// <summary>What becomes of each part of the source, and the figures that the output is compared with.</summary>
/// <param name="Aspect">Display width by height, or <see langword="null"/> without video.</param>
public sealed record SourceAccount(IReadOnlyList<SourceEntry> Entries, double DurationSeconds, double? Aspect)
{
    /// <param name="refusal">Why it is no copy, or <see langword="null"/> if it is one.</param>
    internal static SourceEntry TopRendition(string? refusal) =>
        refusal is null
            ? new("top rendition", "kept", "The source's frames were copied.")
            : new("top rendition", "converted", $"The frames were encoded: {refusal}.");

    internal SourceAccount With(SourceEntry entry) =>
        this with
        {
            Entries = [.. Entries.Select(each => each.Subject == entry.Subject ? entry : each)],
        };
}

/// <summary>The picture and its renditions. Times are in ticks of 1/90000 s from the origin.</summary>
public sealed record VideoPlan
{
    public const int Timescale = 90_000;

    public required int StreamIndex { get; init; }

    /// <summary>Largest sustained frame rate, with at most 3 decimals.</summary>
    public required double FrameRate { get; init; }

    public required int Frames { get; init; }

    /// <summary>Largest distance between two frames of the source, or from the last one to the end.</summary>
    public required long MaxFrameGap { get; init; }

    /// <summary>
    /// How far decoding runs ahead of presentation in every rendition. With 0 there are no B-frames. <see langword="null"/> in plans of
    /// earlier releases, whose remaining chunks must be encoded like their finished ones.
    /// </summary>
    public int? Delay { get; init; }

    /// <summary>
    /// Repeated frames lie at multiples of this. <see langword="null"/> if the source restarts the filters that repeat them, and in plans
    /// of earlier releases, where they are one segment apart.
    /// </summary>
    public int? RepeatTicks { get; init; }

    /// <summary>Whether only the frames that change are encoded. The others become repeats (ADR 86).</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool RepeatsStills { get; init; }

    public required PictureFormat Picture { get; init; }

    /// <summary>The best first. None is larger than the source.</summary>
    public required IReadOnlyList<RenditionPlan> Renditions { get; init; }

    public required IReadOnlyList<SegmentPlan> Segments { get; init; }

    public required long EndTicks { get; init; }

    public StoryboardPlan? Storyboard { get; init; }

    /// <summary>Set if the video is trimmed.</summary>
    public KeptFrames? Kept { get; init; }

    public static double SecondsOf(long ticks) => (double)ticks / Timescale;

    public long EndOf(int segment) => segment + 1 < Segments.Count ? Segments[segment + 1].Start : EndTicks;
}

/// <summary>How frames are converted to progressive 8-bit 4:2:0 with square pixels.</summary>
/// <param name="Width">Display width after rotation and before scaling, in square pixels.</param>
/// <param name="Interlaced">Whether frames are deinterlaced. The number of frames stays the same.</param>
/// <param name="DropRepeated">Whether frames with the previous frame's timestamp are dropped. x264 needs increasing timestamps.</param>
public sealed record PictureFormat(
    int Width,
    int Height,
    bool Interlaced,
    bool DropRepeated,
    ColourConversion Conversion,
    OutputColours Colours
)
{
    /// <summary>Whether the source uses all sample values, not only 16 to 235.</summary>
    public bool IsFullRange { get; init; }

    /// <summary>Whether only frames marked as interlaced are deinterlaced.</summary>
    public bool IsPartlyInterlaced { get; init; }

    /// <summary>Whether frames change their size. Each keeps its aspect ratio, between black bars.</summary>
    public bool ChangesSize { get; init; }

    /// <summary>
    /// Whether every frame is first fitted into this size, so that no change of size or pixel format restarts the filters. That also covers
    /// changes between the sampled frames.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool FitsFrames { get; init; }

    /// <summary>Whether a new size restarts the filters, which then forget the frames before it.</summary>
    internal bool RestartsFilters => ChangesSize && !FitsFrames;

    /// <summary>Whether some frames have a time outside the video. They are dropped.</summary>
    public bool HasStrays { get; init; }

    /// <summary>Whether the shape of the pixels is among what changes.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool ChangesAspect { get; init; }

    /// <summary>When it changes. <see langword="null"/> leaves that to each frame's metadata, as plans of earlier releases do.</summary>
    public IReadOnlyList<AspectRun>? Aspects { get; init; }

    public CropPlan? Crop { get; init; }

    /// <summary><see langword="null"/> leaves any rotation to ffmpeg, as plans of earlier releases do.</summary>
    public Orientation? Orientation { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasAlpha { get; init; }

    /// <summary>Replaces ffmpeg's default decoder.</summary>
    public string? Decoder { get; init; }

    /// <summary>The source's matrix as the scale filter names it, if it is declared and converted.</summary>
    public string? Matrix { get; init; }

    /// <summary>The light that becomes white, in cd/m². <see langword="null"/> leaves it to each frame's metadata.</summary>
    public double? PeakNits { get; init; }

    /// <summary>Set if the source has more than 60 frames a second.</summary>
    public FrameGrid? Grid { get; init; }
}

/// <summary>The times of the first and the last frame that a trim keeps, in source ticks.</summary>
public sealed record KeptFrames(long First, long Last)
{
    /// <summary>Set if there are cuts between them. All other times of the plan are then on a clock without the cuts.</summary>
    public IReadOnlyList<KeptRun>? Runs { get; init; }

    /// <summary>Converts a frame's time in the plan to that in the source.</summary>
    internal long SourceTimeOf(long time) =>
        Runs?.LastOrDefault(each => each.Start <= time) is not { } run ? time
        : time == run.Start ? run.First
        : time + run.Skipped;

    /// <summary>Converts a frame's time in the source to that in the plan. A frame that is cut gets the time of the next one.</summary>
    internal long PlannedTimeOf(long time) =>
        Runs?.FirstOrDefault(each => each.Last >= time) is not { } run ? time
        : time <= run.First ? run.Start
        : time - run.Skipped;
}

/// <summary>The source times of the first and the last frame between two cuts.</summary>
/// <param name="Start">The time of the first in the plan.</param>
/// <param name="Skipped">How much earlier the plan has the others.</param>
public sealed record KeptRun(long First, long Last, long Start, long Skipped);

/// <summary>From <paramref name="Start"/> on, in ticks, a pixel is <paramref name="Aspect"/> times as wide as high.</summary>
public sealed record AspectRun(long Start, double Aspect);

public sealed record CropPlan(int Width, int Height, int Left, int Top);

/// <summary>Quarter turns and mirroring: rows and columns are exchanged first, then flipped.</summary>
public sealed record Orientation(bool Transposes, bool FlipsAcross, bool FlipsDown);

/// <summary>Intervals of source ticks. Only the first frame of each is kept, so chunks agree wherever they begin.</summary>
/// <param name="Distance">Between the source's frames. Assumed where the filters start and know no previous frame.</param>
public sealed record FrameGrid(long Start, double Step, long Distance);

/// <summary>Kinds of source colours. All become 8-bit limited range. RGB, wide gamuts and HDR also become BT.709.</summary>
public enum ColourConversion
{
    /// <summary>Limited-range YUV, which needs no conversion.</summary>
    None,

    FullRange,
    Rgb,

    /// <summary>BT.2020 with standard dynamic range.</summary>
    WideGamut,

    Pq,
    Hlg,

    /// <summary>Limited-range gray, which ffmpeg mistakes for full range.</summary>
    LimitedGray,

    /// <summary>The wider primaries of phones and screens.</summary>
    DisplayP3,

    /// <summary>Standard primaries with a matrix that players do not expect.</summary>
    OtherMatrix,

    /// <summary>HDR for renditions that keep it, in 10 bits.</summary>
    KeptHdr,
}

/// <summary>Colour description of the output, in ffmpeg's names.</summary>
public sealed record OutputColours(string Matrix, string Primaries, string Transfer)
{
    internal bool IsHdr => Transfer is "smpte2084" or "arib-std-b67";
}

/// <param name="Name">The rendition's name in the catalogue: <c>720p</c>.</param>
/// <param name="Level">H.264 level in x264's notation: <c>4.0</c>.</param>
public sealed record RenditionPlan(string Name, int Width, int Height, int MaxKbps, string Level, VideoEncoding Encoding)
{
    /// <summary>Whether chunks try to copy the source's frames. They can fail, so players get the rendition only when READY.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsCopied { get; init; }

    internal int ShortSide => Math.Min(Width, Height);

    /// <summary>Returns the smallest rendition that is still good to watch.</summary>
    /// <param name="renditions">The best first.</param>
    internal static RenditionPlan Quickest(IReadOnlyList<RenditionPlan> renditions) =>
        renditions.LastOrDefault(each => each.ShortSide >= 360) ?? renditions[0];
}

/// <param name="Codec">ffmpeg's name of the encoder.</param>
/// <param name="Crf">The rate factor, on that encoder's scale.</param>
/// <param name="Bitrate">Average bit rate in bit/s. It replaces the rate factor.</param>
public sealed record VideoEncoding(string Codec, string PixelFormat, string Preset, double Crf, long? Bitrate = null)
{
    /// <summary>The encoder's parameters that differ from the preset. A plan carries them, because its chunks must agree.</summary>
    public string? Tuning { get; init; }
}

/// <param name="Start">Time of the first frame, in ticks from the origin.</param>
/// <param name="Cut">Source time in microseconds between the previous and the first frame. It separates them in any time base.</param>
public sealed record SegmentPlan(long Start, long Cut, int Frames)
{
    /// <summary>Whether the source has no frame at the segment's start. The previous frame is repeated there.</summary>
    public bool BeginsAgain { get; init; }

    /// <summary>The cut before the source's frame that it then shows, unless that is the first one.</summary>
    public long? RepeatedCut { get; init; }

    /// <summary>The frames that fill gaps of the source, as <see cref="RepeatMask"/> packs them.</summary>
    public string? Repeats { get; init; }
}

/// <summary>A chunk task: whole segments that are decoded once and encoded in several renditions.</summary>
/// <param name="SeekSeconds">Where reading starts, after the container's start time. <see langword="null"/> for the beginning.</param>
/// <param name="SafeSeekSeconds">An earlier start for the second attempt, in case the source's index is inexact.</param>
/// <param name="Cost">Estimated work in millions of pixels, comparable across videos.</param>
/// <param name="TileTicks">Time of each storyboard tile's frame. A long frame is listed more than once.</param>
/// <param name="PosterTick">Time of the candidate for the poster, in ticks from the origin.</param>
public sealed record ChunkPlan(
    int Index,
    int FirstSegment,
    int SegmentCount,
    double? SeekSeconds,
    double? SafeSeekSeconds,
    int Frames,
    double Cost,
    IReadOnlyList<long> TileTicks,
    long? PosterTick
)
{
    /// <summary>Names of the renditions, or <see langword="null"/> for all.</summary>
    public IReadOnlyList<string>? Renditions { get; init; }

    /// <summary>Set if two processes share the first segment of the opening (ADR 34).</summary>
    public HalfPlan? SecondHalf { get; init; }

    /// <summary>Set if a viewer waits for this chunk, and halves would both decode it from the same key frame.</summary>
    public int? DecoderThreads { get; init; }

    /// <summary>
    /// With <see cref="VideoPlan.RepeatsStills"/>, the times of frames that are encoded even if nothing changes. A run without the tiles
    /// and the poster encodes their frames too, so that a rendition has the same bytes whichever run makes it.
    /// </summary>
    public IReadOnlyList<long>? NeededTicks { get; init; }

    internal bool Has(RenditionPlan rendition) => Renditions?.Contains(rendition.Name) != false;
}

/// <param name="Frames">The frames from the middle of a segment on.</param>
/// <param name="SeekSeconds">See <see cref="ChunkPlan.SeekSeconds"/>.</param>
public sealed record HalfPlan(SegmentPlan Frames, double? SeekSeconds);

public sealed record StoryboardPlan(int Columns, int Rows, int TileWidth, int TileHeight, int Count, double IntervalSeconds);

/// <summary>An audio track of the source and the rendition made from it.</summary>
/// <param name="Name">The rendition's name in the catalogue: <c>audio-1</c>.</param>
/// <param name="Language">RFC 5646 tag, or <c>und</c> if unknown.</param>
/// <param name="Channels">Channels of the rendition, 1 or 2.</param>
/// <param name="SampleRate">Sample rate of the rendition and its timescale.</param>
/// <param name="StartSeconds">Start of the source's track, from the origin. The rendition is silent before it.</param>
public sealed record AudioTrackPlan(
    int StreamIndex,
    string Name,
    string Language,
    string Label,
    bool IsDefault,
    int Channels,
    int SampleRate,
    int Kbps,
    double StartSeconds,
    double EndSeconds
)
{
    /// <summary>Channels of the source's track. 0 in plans of earlier versions, which did not record it.</summary>
    public int SourceChannels { get; init; }

    public ChannelMix Mix { get; init; }

    /// <summary>Whether it also describes what is seen.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsDescription { get; init; }

    /// <summary>Samples of silence before 0, which the edit list skips. They match <see cref="VideoPlan.Delay"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Priming { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public double GainDb { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public PhaseFix PhaseFix { get; init; }

    /// <summary>Set if the source has a stream for each speaker.</summary>
    public IReadOnlyList<AudioInput>? Parts { get; init; }

    internal IReadOnlyList<AudioInput> Inputs => Parts ?? [new(StreamIndex, null)];
}

/// <param name="Speaker">ffmpeg's name, such as <c>FL</c>, or <see langword="null"/> if the stream is a whole track.</param>
public sealed record AudioInput(int StreamIndex, string? Speaker);

/// <summary>What keeps two channels from cancelling each other.</summary>
public enum PhaseFix
{
    None,
    InvertRight,
    LeftOnly,
}

public enum ChannelMix
{
    ByLayout,

    /// <summary>The channels have no usable layout. The first is left, the second right, and the others are in the middle.</summary>
    Discrete,

    Ambisonic,
}
