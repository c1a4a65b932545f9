namespace Lifecycle.Contracts.Live;

/// <summary>The incoming video of a live stream.</summary>
/// <param name="Codec">H.264 or HEVC.</param>
/// <param name="Width">Absent until it has been detected.</param>
/// <param name="FrameRate">Measured frames per second.</param>
/// <param name="Kbps">Measured kilobits per second.</param>
/// <param name="KeyFrameSeconds">The time between the last two key frames. 2 seconds is good.</param>
public sealed record PictureReport(string Codec, int? Width, int? Height, double FrameRate, int Kbps, double? KeyFrameSeconds);

/// <summary>The incoming audio of a live stream.</summary>
/// <param name="Codec">AAC, MP3 or MP2.</param>
/// <param name="SampleRate">Samples per second.</param>
/// <param name="Kbps">Measured kilobits per second.</param>
public sealed record SoundReport(string Codec, int SampleRate, int Channels, int Kbps);

/// <param name="Message">What is missing or badly set, and what to do about it.</param>
/// <param name="Since">When the problem began, in whole seconds with an offset.</param>
public sealed record InputProblem(string Message, string Since);

/// <summary>The condition of a live stream's input, as measured by its encoder.</summary>
/// <param name="Picture">Absent if no video has arrived.</param>
/// <param name="Sound">Absent if no audio has arrived. The stream is then silent.</param>
/// <param name="ClockDriftSeconds">Seconds that the broadcaster's clock has gained on the platform's since it connected. Absent for the
/// first 20 s.</param>
/// <param name="Problems">Gaps that were filled and settings that harm playback. Empty if the input is fine.</param>
/// <param name="Renditions">The video renditions that viewers get now, best first.</param>
/// <param name="Passthrough">Whether the first of them is the broadcaster's own video, without encoding.</param>
public sealed record InputReport(
    PictureReport? Picture,
    SoundReport? Sound,
    double? ClockDriftSeconds,
    IReadOnlyList<InputProblem> Problems,
    IReadOnlyList<string>? Renditions = null,
    bool? Passthrough = null
);
