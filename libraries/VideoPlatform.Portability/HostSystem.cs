using System.Runtime.Versioning;

namespace VideoPlatform.Portability;

/// <summary>Decides between the operating system's own calls and their portable fallbacks (docs/administering/systems.md).</summary>
public static class HostSystem
{
    /// <summary>With the value 1, a process uses every fallback. For tests only: it turns off ffmpeg's sandbox and file modes.</summary>
    public const string FallbacksVariable = "VIDEOPLATFORM_FALLBACKS";

    [UnsupportedOSPlatformGuard("windows")]
    public static bool IsUnix { get; } = !OperatingSystem.IsWindows() && Environment.GetEnvironmentVariable(FallbacksVariable) != "1";

    [SupportedOSPlatformGuard("linux")]
    public static bool IsLinux => IsUnix && OperatingSystem.IsLinux();
}
