using System.Buffers;
using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using System.Security.Cryptography;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Storage.Node;
using Storage.Node.Log;
using Storage.Node.Log.Files;
using Storage.Node.Log.Frames;

namespace Storage.Tests.Nodes.Logs;

/// <summary>A log on a given disk, with its metrics and log messages.</summary>
public sealed class LogHost : IAsyncDisposable
{
    private readonly ServiceProvider _services = new ServiceCollection().AddMetrics().BuildServiceProvider();
    private readonly CollectingLogger _logger = new();
    private readonly MeterListener _listener = new();
    private readonly ConcurrentDictionary<string, long> _counts = new();

    public LogHost(ILogDisk disk, long superblockBytes = 1 << 20)
    {
        var meters = _services.GetRequiredService<IMeterFactory>();
        _listener.InstrumentPublished = (instrument, listener) =>
        {
            if (instrument.Meter.Scope == meters)
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        _listener.SetMeasurementEventCallback<long>(
            (instrument, value, _, _) => _counts.AddOrUpdate(instrument.Name, value, (_, before) => before + value)
        );
        _listener.Start();
        Log = new(disk, superblockBytes, new(meters), _logger);
    }

    public ChunkLog Log { get; }

    public long Damaged => _counts.GetValueOrDefault("storage.damaged");

    public long Corrupt => _counts.GetValueOrDefault("storage.corrupt");

    public IReadOnlyCollection<string> Messages => _logger.Messages;

    public Task<bool> PutAsync(string id, byte[] bytes)
    {
        var frame = new byte[Frame.HeaderBytes + bytes.Length];
        bytes.CopyTo(frame, Frame.HeaderBytes);
        return Log.PutAsync(id, frame, SHA256.HashData(bytes), CancellationToken.None);
    }

    public Task<bool> DeleteAsync(string id) => Log.DeleteAsync(id, CancellationToken.None);

    /// <returns>The chunk, or <see langword="null"/> if it is not stored.</returns>
    public byte[]? Read(string id)
    {
        using var into = MemoryPool<byte>.Shared.Rent(Frame.MaxPayloadBytes);
        return Log.Read(id, into.Memory.Span) is { } entry ? into.Memory[..entry.Length].ToArray() : null;
    }

    public static byte[] Bytes(int seed, int length)
    {
        var bytes = new byte[length];
#pragma warning disable CA5394 // test data, not secrets
        new Random(seed).NextBytes(bytes);
#pragma warning restore CA5394
        return bytes;
    }

    public async ValueTask DisposeAsync()
    {
        await Log.DisposeAsync();
        _listener.Dispose();
        await _services.DisposeAsync();
    }

    private sealed class CollectingLogger : ILogger
    {
        private readonly ConcurrentQueue<string> _messages = new();

        public IReadOnlyCollection<string> Messages => _messages;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        ) => _messages.Enqueue(formatter(state, exception));
    }
}
