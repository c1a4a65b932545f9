using System.ComponentModel.DataAnnotations;

namespace Processing.Worker.Tasks;

public sealed class WorkerOptions
{
    public const string Section = "Worker";

    private const string Between = "Worker:{0} must be between {1} and {2}.";
    private const string NotNegative = "Worker:{0} must not be negative.";

    private const int MaxSlots = 64;
    private const long SlotBytes = 1L << 30;

    /// <summary>Tasks that this process runs in parallel, if each needs one slot. Not set: see <see cref="SlotsFor"/>.</summary>
    [Range(1, MaxSlots, ErrorMessage = Between)]
    public int? Slots { get; set; }

    /// <summary>Workers that share this one's cores and memory, including itself.</summary>
    [Range(1, 10_000, ErrorMessage = Between)]
    public int WorkersPerMachine { get; set; } = 1;

    /// <summary>Returns the configured slots, or this worker's share of those that have a core for each thread and 1 GiB.</summary>
    internal int SlotsFor(int cores, long memoryBytes) =>
        Slots ?? (int)Math.Clamp(Math.Min(cores / Threads, memoryBytes / SlotBytes) / WorkersPerMachine, 1, MaxSlots);

    /// <summary>Address space of each ffmpeg in bytes. 0: a quarter of the machine's memory over the slots, at least 4 GiB.</summary>
    [Range(0, long.MaxValue, ErrorMessage = NotNegative)]
    public long MemoryBytes { get; set; }

    /// <summary>Default slots do not lower it: a source that fits must not fail because the machine has more cores.</summary>
    internal long MemoryOfTask => MemoryBytes > 0 ? MemoryBytes : FfmpegPrograms.MemoryFor(Slots ?? 1);

    /// <summary>Parent of each process's folder for scratch files and cached sources. Empty: <c>transcoder:tempDir</c>.</summary>
    public string ScratchPath { get; set; } = "";

    /// <summary>Size limit of the source cache in bytes.</summary>
    [Range(0, long.MaxValue, ErrorMessage = NotNegative)]
    public long CacheBytes { get; set; } = 20L << 30;

    /// <summary>Bytes that must stay free on the scratch disk. A task that needs them is postponed.</summary>
    [Range(0, long.MaxValue, ErrorMessage = NotNegative)]
    public long ReserveBytes { get; set; } = 1L << 30;

    /// <summary>The least video between two runs of an MP4's audio that the audio task skips, at the cost of a request.</summary>
    [Range(1024, 1 << 30, ErrorMessage = Between)]
    public long MinSkippedBytes { get; set; } = SourceFile.DefaultMinSkippedBytes;

    /// <summary>Parallel uploads of one task's files.</summary>
    [Range(1, 64, ErrorMessage = Between)]
    public int ParallelPuts { get; set; } = 4;

    /// <summary>Delays before the first to last retry of a failed task, in seconds. Empty: 60, 120, 240, 480, 960.</summary>
    public IList<double> RetryDelaysSeconds { get; } = [];

    /// <summary>Average delay of a postponed task in seconds.</summary>
    [Range(0.1, 3600, ErrorMessage = Between)]
    public double SnoozeSeconds { get; set; } = 10;

    /// <summary>x264 preset of new plans.</summary>
    [RegularExpression(
        "^(ultrafast|superfast|veryfast|faster|fast|medium|slow|slower|veryslow)$",
        ErrorMessage = "Worker:Preset must be one of x264's presets, ultrafast to veryslow."
    )]
    public string Preset { get; set; } = "veryfast";

    /// <summary>Rungs of the ladder in new plans, by the shorter side in pixels. Empty: all. Never above the source.</summary>
    [AllowedHeights(ErrorMessage = "Worker:Heights must contain only 2160, 1440, 1080, 720, 480, 360 and 240.")]
    public IList<int> Heights { get; } = [];

    /// <summary>
    /// Encoder threads in new plans. They affect the encoded bytes. Several workers with one thread each are more efficient than one with
    /// many.
    /// </summary>
    [Range(1, 64, ErrorMessage = Between)]
    public int Threads { get; set; } = 1;

    /// <summary>
    /// Maximum number of segments that new plans encode in a small rendition first. While they play, the workers get ahead with the others.
    /// </summary>
    [Range(0, 100, ErrorMessage = Between)]
    public int OpeningSegments { get; set; } = 8;

    /// <summary>x264 preset of live streams. The capacity for live streams is measured with it.</summary>
    [RegularExpression(
        "^(ultrafast|superfast|veryfast|faster|fast|medium)$",
        ErrorMessage = "Worker:LivePreset must be one of x264's presets, ultrafast to medium."
    )]
    public string LivePreset { get; set; } = "veryfast";

    /// <summary>Pixels per second that a slot can encode for live streams. 0 means that the process measures it.</summary>
    [Range(0, long.MaxValue, ErrorMessage = NotNegative)]
    public long LivePixelsPerSecond { get; set; }

    /// <summary>PEM file with the certificate authorities for rtmps inputs, readable by all users. Empty means the system's.</summary>
    public string LiveCaFile { get; set; } = "";

    /// <summary>Maximum length of a broadcast in hours. It is ended after that.</summary>
    [Range(0.001, 24, ErrorMessage = Between)]
    public double LiveHoursMost { get; set; } = 12;

    /// <summary>The lease of a live stream while the machine is overloaded.</summary>
    [Range(5, 60, ErrorMessage = "Worker:BusyLiveLeaseSeconds must be between 5 and 60.")]
    public double BusyLiveLeaseSeconds { get; set; } = 45;
}

/// <summary>
/// Options of section <c>transcoder</c>, named as in the Transcoding API. The AppHost reads <c>workerCount</c>, Upload.Api
/// <c>chunkSize</c>.
/// </summary>
public sealed class TranscoderOptions
{
    public const string Section = "transcoder";

    /// <summary>Maximum number of jobs with running tasks, over all workers.</summary>
    [Range(1, 10_000, ErrorMessage = "transcoder:maxConcurrent must be between 1 and 10000.")]
    public int MaxConcurrent { get; set; } = 10;

    /// <summary>Used if <c>Worker:ScratchPath</c> is empty. Empty: the system's temporary folder.</summary>
    public string TempDir { get; set; } = "";

    /// <summary>A name on the PATH, or a path.</summary>
    [Required(ErrorMessage = "transcoder:ffmpegPath must name a program; leave it out for ffmpeg on the PATH.")]
    public string FfmpegPath { get; set; } = "ffmpeg";

    /// <summary>A name on the PATH, or a path.</summary>
    [Required(ErrorMessage = "transcoder:ffprobePath must name a program; leave it out for ffprobe on the PATH.")]
    public string FfprobePath { get; set; } = "ffprobe";

    public FfmpegPrograms Programs => new(FfmpegPath, FfprobePath);
}

/// <summary>Accepts only heights for which the default ladder has a bit rate.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class AllowedHeightsAttribute : ValidationAttribute
{
    public override bool IsValid(object? value) =>
        value is IEnumerable<int> heights && heights.All(height => LadderRung.Default.Any(rung => rung.ShortSide == height));
}
