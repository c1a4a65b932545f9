using Streaming.Api.Delivery;

namespace Streaming.Tests.Live;

/// <summary>The reads behind live and early playlists.</summary>
public sealed class SharedReadTests
{
    private const int Failed = -1;

    private readonly SharedRead<int> _shared = new(TimeSpan.FromSeconds(2), TimeProvider.System);

    [Fact]
    public async Task A_read_that_ignores_its_cancellation_fails_once_and_no_other_begins_until_it_ends()
    {
        TaskCompletionSource began = new(TaskCreationOptions.RunContinuationsAsynchronously);
        TaskCompletionSource<int> silent = new();
        var (reads, failures) = (0, 0);
        Task<int> ReadAsync(CancellationToken ct) =>
            Interlocked.Increment(ref reads) == 1 && began.TrySetResult() ? silent.Task : Task.FromResult(2);
        int Fail(Exception exception)
        {
            failures++;
            return Failed;
        }

        var first = _shared.RunAsync(ReadAsync, Fail);
        await began.Task;
        List<Task<int>> others = [.. Enumerable.Range(0, 50).Select(_ => _shared.RunAsync(ReadAsync, Fail))];

        Assert.All(await Task.WhenAll([first, .. others]), result => Assert.Equal(Failed, result));
        Assert.Equal(1, reads);
        Assert.InRange(failures, 2, 3); // once for each read, not for each caller
        silent.SetResult(1);
        Assert.Equal(2, await _shared.RunAsync(ReadAsync, Fail));
    }
}
