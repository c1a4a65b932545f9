using System.Net;

namespace VideoPlatform.Cli;

/// <summary>The exit codes of docs/integrating/cli.md.</summary>
internal enum ExitStatus
{
    Done = 0,
    Failed = 1,
    Usage = 2,
    Unauthorized = 3,
    Unavailable = 4,
    QuotaExceeded = 5,
    Interrupted = 130,
}

internal sealed class ExitException(ExitStatus status, string message) : Exception(message)
{
    public ExitStatus Status { get; } = status;

    /// <summary>Classifies a failure. All but <see cref="ExitStatus.Failed"/> would also hit the next file.</summary>
    /// <returns><see langword="null"/> for a bug.</returns>
    public static ExitStatus? StatusOf(Exception failure) =>
        failure switch
        {
            ExitException own => own.Status,
            OperationCanceledException => ExitStatus.Interrupted,
            VideoPlatformException { Status: HttpStatusCode.Unauthorized }
            or VideoPlatformException { Code: "forbidden" or "account-suspended" } => ExitStatus.Unauthorized,
            VideoPlatformException { Code: "quota-exceeded" } or VideoPlatformException { Status: HttpStatusCode.InsufficientStorage } =>
                ExitStatus.QuotaExceeded,
            HttpRequestException or VideoPlatformException { Status: HttpStatusCode.TooManyRequests or >= HttpStatusCode.BadGateway } =>
                ExitStatus.Unavailable,
            VideoPlatformException
            or IOException
            or InvalidDataException
            or UnauthorizedAccessException
            or JsonException
            or ArgumentException => ExitStatus.Failed,
            _ => null,
        };
}
