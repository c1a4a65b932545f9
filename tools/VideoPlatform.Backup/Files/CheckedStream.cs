using System.Security.Cryptography;

namespace VideoPlatform.Backup.Files;

/// <summary>
/// Reads another stream and compares its length and SHA-256 with the expected ones. The end of a stream that differs is not reported: the
/// last read throws, so the writer of a copy does not complete it.
/// </summary>
/// <param name="source">Is disposed with this stream.</param>
/// <param name="expected">The length and, if known, the digest. <see langword="null"/> for any content.</param>
internal sealed class CheckedStream(Stream source, string name, StoredFile? expected = null) : ForwardOnlyReadStream
{
    private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
    private long _read;
    private string? _digest;

    /// <summary>How long a read can take.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>What was read, once it was read to its end.</summary>
    public StoredFile File => new(name, _read, _digest ?? throw new InvalidOperationException($"{name} has not been read to its end."));

    /// <exception cref="InvalidDataException">The source has ended and differs from what was expected.</exception>
    /// <exception cref="TimeoutException">The source sent nothing for <see cref="Patience"/>.</exception>
    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (_digest is not null || buffer.IsEmpty)
        {
            return 0;
        }

        using var patience = cancellationToken.Within(Patience);
        int read;
        try
        {
            read = await source.ReadAsync(buffer, patience.Token);
        }
        catch (Exception exception) when (patience.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
        {
            throw new TimeoutException($"Nothing of {name} was received for {Patience.TotalSeconds:0} s.", exception);
        }

        if (read > 0)
        {
            _hash.AppendData(buffer.Span[..read]);
            _read += read;
            return read;
        }

        var digest = Convert.ToHexStringLower(_hash.GetHashAndReset());
        if (expected is not null && expected.Bytes != _read)
        {
            throw new InvalidDataException($"{name} has {_read:N0} bytes instead of {expected.Bytes:N0}");
        }

        if (expected?.Sha256 is { } sha256 && sha256 != digest)
        {
            throw new InvalidDataException($"{name} has other content than was stored: its SHA-256 differs");
        }

        _digest = digest;
        return 0;
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            source.Dispose();
            _hash.Dispose();
        }

        base.Dispose(disposing);
    }
}
