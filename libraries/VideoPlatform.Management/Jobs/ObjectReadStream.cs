using Lifecycle.Store.Objects;

namespace VideoPlatform.Management.Jobs;

/// <summary>
/// A seekable stream over a stored object. Seeking only moves the position; the first read then requests the object from there.
/// </summary>
internal sealed class ObjectReadStream(ObjectStore objects, string key, long length) : ForwardOnlyReadStream
{
    private Stream? _open;
    private long _position;

    public override bool CanSeek => true;

    public override long Length => length;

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
                _ => length,
            };
        if (position != _position)
        {
            _open?.Dispose();
            _open = null;
            _position = position;
        }

        return position;
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (_position >= length)
        {
            return 0;
        }

        _open ??= await objects.OpenReadAsync(key, _position, cancellationToken)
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
            _open?.Dispose();
        }

        base.Dispose(disposing);
    }
}
