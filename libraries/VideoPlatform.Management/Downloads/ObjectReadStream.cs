using Lifecycle.Store.Objects;
using VideoPlatform.Media;

namespace VideoPlatform.Management.Downloads;

/// <summary>
/// A seekable stream over a header and ranges of stored objects. Seeking only moves the position; the next read requests an object.
/// </summary>
internal sealed class ObjectReadStream(ObjectStore objects, byte[] header, IReadOnlyList<RemuxedChunk> chunks) : ForwardOnlyReadStream
{
    private Stream? _open;
    private long _position;
    private int _index;

    /// <summary>Reads the first <paramref name="length"/> bytes of one object.</summary>
    public ObjectReadStream(ObjectStore objects, string key, long length)
        : this(objects, [], [new(0, key, 0, length)]) { }

    public override bool CanSeek => true;

    public override long Length => EndOf(chunks[^1]);

    public override long Position
    {
        get => _position;
        set => Seek(value, SeekOrigin.Begin);
    }

    public override long Seek(long offset, SeekOrigin origin)
    {
        var position =
            offset
            + origin switch
            {
                SeekOrigin.Begin => 0,
                SeekOrigin.Current => _position,
                _ => Length,
            };
        if (position != _position)
        {
            CloseObject();
            (_position, _index) = (position, 0);
        }

        return position;
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (_position >= Length || buffer.IsEmpty)
        {
            return 0;
        }

        if (_position < header.Length)
        {
            var copied = (int)Math.Min(buffer.Length, header.Length - _position);
            header.AsMemory((int)_position, copied).CopyTo(buffer);
            _position += copied;
            return copied;
        }

        for (; _position >= EndOf(chunks[_index]); _index++)
        {
            CloseObject();
        }

        var chunk = chunks[_index];
        var (end, left) = (chunk.Start + chunk.Length, EndOf(chunk) - _position);
        _open ??= await objects.OpenReadAsync(chunk.Key, end - left, end - 1, cancellationToken)
            ?? throw new FileNotFoundException("The object no longer exists in the object store.");
        var read = await _open.ReadAsync(buffer, cancellationToken);
        _position += read;
        // Otherwise a truncated response would look complete.
        return read > 0 ? read : throw new EndOfStreamException("The object store sent fewer bytes than the object has.");
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            CloseObject();
        }

        base.Dispose(disposing);
    }

    private long EndOf(RemuxedChunk chunk) => header.Length + chunk.Position + chunk.Length;

    private void CloseObject()
    {
        _open?.Dispose();
        _open = null;
    }
}
