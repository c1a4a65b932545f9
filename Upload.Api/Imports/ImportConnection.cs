using Lifecycle.Store.Objects;

namespace Upload.Api.Imports;

/// <summary>
/// Counts the bytes after the head of one HTTP/1.1 response. The HTTP client silently drops whatever follows an understated
/// Content-Length, which would make a truncated video. Disposing this stream leaves <paramref name="inner"/> open.
/// </summary>
internal sealed class ImportConnection(Stream inner) : ForwardOnlyReadStream
{
    /// <summary>Some servers append a line break (RFC 9112, 2.2).</summary>
    private const int ToleratedBytes = 2;

    private const int StatusOffset = 9;
    private static readonly TimeSpan _closesWithin = TimeSpan.FromSeconds(2);

    private int _headBytes;
    private int _lineBreaks;
    private bool _isInterim;
    private long _bodyBytes;

    public Stream Inner => inner;

    public override bool CanWrite => true;

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) =>
        inner.WriteAsync(buffer, cancellationToken);

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        var read = await inner.ReadAsync(buffer, cancellationToken);
        var index = 0;
        for (; index < read && _lineBreaks < 2; index++)
        {
            var next = buffer.Span[index];
            _isInterim |= _headBytes++ == StatusOffset && next == '1';
            _lineBreaks =
                next == '\n' ? _lineBreaks + 1
                : next == '\r' ? _lineBreaks
                : 0;
            if (_lineBreaks == 2 && _isInterim)
            {
                (_headBytes, _lineBreaks, _isInterim) = (0, 0, false);
            }
        }

        _bodyBytes += read - index;
        return read;
    }

    /// <summary>Reads on, after the HTTP client has read the declared length.</summary>
    public async Task<bool> ExceedsAsync(long declared, CancellationToken ct)
    {
        using var within = ct.Within(_closesWithin);
        try
        {
            _ = await ReadAtLeastAsync(new byte[ToleratedBytes + 1], ToleratedBytes + 1, throwOnEndOfStream: false, within.Token);
        }
        catch (Exception exception) when (exception is IOException or OperationCanceledException or ObjectDisposedException)
        {
            ct.ThrowIfCancellationRequested(); // a server that resets the connection or leaves it open has sent no more
        }

        return _bodyBytes > declared + ToleratedBytes;
    }
}
