namespace VideoPlatform.Media.Live.Tracks;

/// <summary>Buffers the bytes of a connection until a unit is complete.</summary>
internal sealed class InputBuffer
{
    private byte[] _bytes = [];
    private int _start;
    private int _end;

    public ReadOnlySpan<byte> Waiting => _bytes.AsSpan(_start, _end - _start);

    public void Add(ReadOnlySpan<byte> bytes)
    {
        if (_bytes.Length - _end < bytes.Length)
        {
            var rest = Waiting;
            var room = rest.Length + bytes.Length > _bytes.Length ? new byte[2 * (rest.Length + bytes.Length)] : _bytes;
            rest.CopyTo(room);
            (_bytes, _start, _end) = (room, 0, rest.Length);
        }

        bytes.CopyTo(_bytes.AsSpan(_end));
        _end += bytes.Length;
    }

    public void Skip(int bytes) => _start += bytes;

    public void Clear() => (_start, _end) = (0, 0);
}
