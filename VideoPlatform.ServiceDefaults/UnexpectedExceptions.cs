using Lifecycle.Contracts;
using Microsoft.AspNetCore.Diagnostics;

namespace VideoPlatform.ServiceDefaults;

/// <summary>Distinguishes an unavailable store from a defect. Each service provides the test for its stores.</summary>
internal delegate bool OutageTest(Exception exception);

/// <summary>
/// Answers unhandled exceptions: 503 if a store is unavailable, 400 or 413 for an unreadable body, else 500 without details.
/// </summary>
internal sealed partial class UnexpectedExceptions(OutageTest isOutage, ILogger<UnexpectedExceptions> logger) : IExceptionHandler
{
    public async ValueTask<bool> TryHandleAsync(HttpContext httpContext, Exception exception, CancellationToken cancellationToken)
    {
        var method = httpContext.Request.Method;
        string path = httpContext.Request.Path;
        if (httpContext.RequestAborted.IsCancellationRequested)
        {
            Log.ClientGone(logger, method, path);
            return true;
        }

        ProblemResult answer;
        if (exception is BadHttpRequestException bad)
        {
            answer = (bad.StatusCode == Status413PayloadTooLarge ? Problems.TooLarge : Problems.MalformedBody).ToResult();
        }
        else if (exception is OlderServicesException)
        {
            Log.FeatureOff(logger, method, path, exception.Message);
            answer = Problems.UpgradeUnfinished.ToResult();
        }
        else if (isOutage(exception))
        {
            Log.StoreAway(logger, method, path, exception.Message);
            answer = Problems.Unavailable.ToResult();
        }
        else
        {
            Log.Unexpected(logger, exception, method, path);
            answer = Problems.Unexpected.ToResult();
        }

        await answer.ExecuteAsync(httpContext);
        return true;
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Debug, "{Method} {Path}: the client disconnected")]
        public static partial void ClientGone(ILogger logger, string method, string path);

        [LoggerMessage(LogLevel.Warning, "{Method} {Path}: a store is unavailable: {Reason}")]
        public static partial void StoreAway(ILogger logger, string method, string path, string reason);

        [LoggerMessage(LogLevel.Warning, "{Method} {Path} is refused until these older services are replaced: {Services}")]
        public static partial void FeatureOff(ILogger logger, string method, string path, string services);

        [LoggerMessage(LogLevel.Error, "{Method} {Path} failed unexpectedly")]
        public static partial void Unexpected(ILogger logger, Exception exception, string method, string path);
    }
}

/// <summary>Adds a body to the framework's empty error responses.</summary>
internal static class BareStatus
{
    public static Task WriteAsync(HttpContext context)
    {
        var problem = context.Response.StatusCode switch
        {
            Status400BadRequest => Problems.MalformedBody,
            Status404NotFound => Problems.UnknownRoute,
            Status405MethodNotAllowed => Problems.MethodNotAllowed,
            Status413PayloadTooLarge => Problems.TooLarge,
            Status415UnsupportedMediaType => Problems.UnsupportedMediaType,
            _ => null,
        };
        return problem?.ToResult().ExecuteAsync(context) ?? Task.CompletedTask;
    }
}
