using System.Collections.Concurrent;
using Lifecycle.Contracts.Live;
using Live.Ingest;
using Live.Ingest.Spooling;
using Live.Tests.Rtmp;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using VideoPlatform.ServiceDefaults;

namespace Live.Tests.Spooling;

/// <summary>A push of three pieces meets a disk that fails. The sender's pauses take a hundredth of their time.</summary>
public sealed class UnreadablePieceTests : ILogger<PushSender>, IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();
    private readonly ConcurrentQueue<string> _stored = new();
    private readonly ConcurrentQueue<string> _errors = new();
    private Action _onRetry = () => { };
    private int _retries;
    private int _refusals;

    private string FirstPiece => Path.Combine(_folder.FullName, "push", "000000-0.piece");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData(70, true)]
    [InlineData(70, false)]
    [InlineData(1, false)]
    public async Task A_passing_read_error_loses_nothing_even_after_a_long_outage(int refusals, bool isLocked)
    {
        FileStream? locked = null;
        _refusals = refusals;
        _onRetry = () =>
        {
            if (_retries == refusals)
            {
                locked = isLocked ? new(FirstPiece, FileMode.Open, FileAccess.Read, FileShare.None) : null;
                Move(FirstPiece, $"{FirstPiece}.moved");
            }
            else if (_retries == refusals + 2)
            {
                locked?.Dispose();
                Move($"{FirstPiece}.moved", FirstPiece);
            }
        };

        await SendAsync(() => { });

        Assert.Equal(["0", "1", "2"], _stored);
        Assert.Equal((refusals + 2, 0), (_retries, _errors.Count));

        void Move(string from, string to)
        {
            if (!isLocked)
            {
                File.Move(from, to);
            }
        }
    }

    [Theory]
    [InlineData("locked", "1 2", 60)]
    [InlineData("zeroed", "1 2", 0)]
    [InlineData("all deleted", "", 60)]
    public async Task A_piece_that_is_given_up_is_logged_and_holds_up_no_other(string damage, string stored, int retries)
    {
        FileStream? locked = null;
        await SendAsync(
            damage switch
            {
                "locked" => () => locked = new(FirstPiece, FileMode.Open, FileAccess.Read, FileShare.None),
                "zeroed" => () => File.WriteAllBytes(FirstPiece, new byte[100]),
                _ => () => Directory.Delete(Path.GetDirectoryName(FirstPiece)!, recursive: true),
            }
        );
        await (locked?.DisposeAsync() ?? default);

        Assert.Equal((stored, retries, 3 - _stored.Count), (string.Join(' ', _stored), _retries, _errors.Count));
        Assert.Contains("piece 0 at 0 ms is unreadable, and is given up", _errors.First(), StringComparison.Ordinal);
    }

    IDisposable? ILogger.BeginScope<TState>(TState state) => null;

    bool ILogger.IsEnabled(LogLevel logLevel) => true;

    void ILogger.Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter
    )
    {
        if (logLevel == LogLevel.Error)
        {
            _errors.Enqueue(formatter(state, exception));
        }
        else if (eventId.Name == "Waiting")
        {
            _retries++;
            _onRetry();
        }
    }

    private async Task SendAsync(Action damage)
    {
        await using var api = LocalServer.Create();
        api.MapPost("/ingest/pushes/pieces", async (HttpRequest request, string index) =>
        {
            await request.Body.CopyToAsync(Stream.Null, Ct);
            if (_refusals-- > 0)
            {
                return Results.StatusCode(503);
            }

            _stored.Enqueue(index);
            return Results.NoContent();
        });
        api.MapPost("/ingest/pushes/report", (PushReport report) =>
            PlainJson.Answer(
                report.IsFinished ? PushVerdict.Discard : PushVerdict.Continue,
                PushJson.Default.PushVerdict,
                "application/json"
            )
        );
        await api.StartAsync(Ct);
        await using var ingest = IngestHost.Build($"LiveApi={new Uri(api.Urls.Single()).Authority}");
        var space = ingest.Services.GetRequiredService<SpoolSpace>();
        SkippingTime clock = new();
        using SpooledPush push = new(new(Guid.NewGuid(), Guid.NewGuid()), Path.GetDirectoryName(FirstPiece)!, space, clock, this);
        for (var piece = 0u; piece < 3; piece++)
        {
            push.Append(Messages.Video(piece * 40, "1701"));
            clock.Skipped += TimeSpan.FromSeconds(2);
        }

        push.Dispose();
        damage();
        using PushSender sender = new(ingest.Services.GetRequiredService<IOptions<IngestOptions>>(), new HurriedTime(), this);
        await sender.RunAsync(push, Ct).WaitAsync(IngestHost.Within, Ct);
    }

    private sealed class HurriedTime : TimeProvider
    {
        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            base.CreateTimer(callback, state, dueTime / 100, period);
    }
}
