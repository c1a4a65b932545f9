using System.ComponentModel.DataAnnotations;

namespace VideoPlatform.Management.Limiting;

/// <summary>Section <c>quota</c>, named as in the Transcoding API.</summary>
public sealed class QuotaOptions
{
    public const string Section = "quota";

    /// <summary>Videos per day for accounts without their own quota. 0 disables the quota.</summary>
    [Range(0, int.MaxValue, ErrorMessage = "quota:defaultDailyLimit must not be negative; 0 switches the quota off.")]
    public int DefaultDailyLimit { get; set; } = 100;

    /// <summary>Videos per day from one client address without an account. 0 disables the quota.</summary>
    [Range(0, int.MaxValue, ErrorMessage = "quota:anonymousDailyLimit must not be negative; 0 switches it off.")]
    public int AnonymousDailyLimit { get; set; } = 100;

    /// <summary>Bytes per day and account, including the announced sizes of open uploads. 0 disables the quota.</summary>
    [Range(0, long.MaxValue, ErrorMessage = "quota:dailyBytes must not be negative; 0 switches it off.")]
    public long DailyBytes { get; set; } = 200L << 30;

    /// <summary>Minutes of video per day and account. 0 disables the quota.</summary>
    [Range(0, int.MaxValue, ErrorMessage = "quota:dailyMinutes must not be negative; 0 switches it off.")]
    public int DailyMinutes { get; set; }

    /// <summary>The hour (UTC) at which the quota day begins.</summary>
    [Range(0, 23, ErrorMessage = "quota:resetHour must be between 0 and 23 (UTC).")]
    public int ResetHour { get; set; }
}
