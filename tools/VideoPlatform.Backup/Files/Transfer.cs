using System.Collections.Concurrent;
using Polly;
using Polly.Retry;
using Storage.Protocol.Chunks;

namespace VideoPlatform.Backup.Files;

/// <summary>Copies or compares many files in parallel. Outages are waited for; files that are missing or damaged are collected.</summary>
internal static class Transfer
{
    /// <summary>Enough for S3's latency with small segments. Each can hold a part of 16 MiB in memory.</summary>
    private const int Lanes = 8;

    /// <summary>Seven attempts within a minute.</summary>
    private static readonly ResiliencePipeline _retries = new ResiliencePipelineBuilder()
        .AddRetry(
            new RetryStrategyOptions
            {
                ShouldHandle = static attempt => ValueTask.FromResult(attempt.Outcome.Exception is { } cause && Outages.IsOutage(cause)),
                MaxRetryAttempts = 6,
                BackoffType = DelayBackoffType.Exponential,
                Delay = TimeSpan.FromSeconds(1),
            }
        )
        .Build();

    /// <param name="copy">Can run again after an outage. Returns <see langword="false"/> if the file is missing.</param>
    /// <returns>What is missing or damaged, in words that begin with the file's name.</returns>
    public static async Task<IReadOnlyList<string>> RunAsync<T>(
        IAsyncEnumerable<T> files,
        Func<T, string> nameOf,
        Func<T, CancellationToken, Task<bool>> copy,
        CancellationToken ct
    )
    {
        ConcurrentBag<string> broken = [];
        await Parallel.ForEachAsync(
            files,
            new ParallelOptions { MaxDegreeOfParallelism = Lanes, CancellationToken = ct },
            async (file, stop) =>
            {
                try
                {
                    if (!await _retries.ExecuteAsync(async within => await copy(file, within), stop))
                    {
                        broken.Add($"{nameOf(file)} is missing");
                    }
                }
                catch (Exception exception) when (exception is InvalidDataException or ChunkUnavailableException)
                {
                    broken.Add(exception.Message);
                }
            }
        );
        return [.. broken.Order(StringComparer.Ordinal)];
    }
}
