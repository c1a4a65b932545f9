using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Live.Tracks;

namespace VideoPlatform.Media.Live.MpegTs;

/// <summary>Assembles one track of a transport stream from its packets (PES, ISO/IEC 13818-1, 2.4.3.6), and reads its messages.</summary>
internal abstract class ElementaryStream(byte type)
{
    private const int MaxBytes = 16 << 20;

    private readonly InputBuffer _packet = new();
    private int _counter = -1;
    private bool _isOpen;

    /// <summary>Stream type (ISO/IEC 13818-1, table 2-34).</summary>
    public byte Type => type;

    public void Add(in TransportPacket received)
    {
        var (starts, counter) = (received.Starts, received.Counter);
        if (!starts && counter == _counter)
        {
            return; // a duplicate, which the standard allows
        }

        if (_counter >= 0 && counter != ((_counter + 1) & 0x0F))
        {
            Complete(); // keeps the data from before the gap
            Lost();
        }

        _counter = counter;
        if (starts)
        {
            Complete();
            _isOpen = true;
        }

        if (!_isOpen || _packet.Waiting.Length + received.Payload.Length > MaxBytes)
        {
            return;
        }

        _packet.Add(received.Payload);
        var packet = _packet.Waiting;
        if (packet.Length >= 6 && ((packet[4] << 8) | packet[5]) is > 0 and var length && packet.Length >= length + 6)
        {
            Complete(); // it need not wait for the next packet
        }
    }

    public void Complete()
    {
        var packet = _packet.Waiting;
        if (PesHeader.Read(packet) is var (header, presentation, decode) && packet.Length > header)
        {
            Read(packet[header..], decode, (presentation - decode) & PesHeader.TimeMask ?? 0);
        }

        _packet.Clear();
        _isOpen = false;
    }

    /// <summary>Called when packets were lost after the last data read.</summary>
    protected virtual void Lost() { }

    /// <param name="decode">Decode time, or <see langword="null"/> to continue from the last one.</param>
    /// <param name="offset">Ticks from decoding to presentation.</param>
    protected abstract void Read(ReadOnlySpan<byte> data, long? decode, long offset);
}

/// <summary>Reads pictures as units with start codes (ISO/IEC 14496-10 and 23008-2, annex B), with parameter sets between them.</summary>
internal sealed class PictureStream(byte type, Interleaving.Track track) : ElementaryStream(type)
{
    private readonly bool _isHevc = type == PictureCoding.Hevc;
    private PictureCoding? _coding;
    private long _last;

    protected override void Read(ReadOnlySpan<byte> data, long? decode, long offset)
    {
        MemoryStream parameters = new(),
            picture = new(data.Length);
        var (hasSequence, isKey, size) = (false, false, data.Length);
        while (TryTake(ref data, out var unit))
        {
            var kind = KindOf(unit[0]);
            hasSequence |= kind == UnitKind.Sequence;
            isKey |= kind == UnitKind.Key || (!_isHevc && kind == UnitKind.Message && IsRecoveryPoint(unit));
            if (kind != UnitKind.Delimiter)
            {
                var into = kind is UnitKind.Sequence or UnitKind.Parameters ? parameters : picture;
                into.Write([0, 0, 0, 1]);
                into.Write(unit);
            }
        }

        _last = decode ?? _last;
        if (
            hasSequence
            && new PictureCoding(_isHevc, parameters.ToArray(), lengthBytes: 0) is var coding
            && _coding?.IsLike(coding) != true
        )
        {
            _coding = coding;
            track.Add(new(new Message.PictureParameters(coding), _last, 0));
        }
        else if (!hasSequence)
        {
            picture.Write(parameters.ToArray()); // they apply only to this picture
        }

        if (picture.Length > 0)
        {
            track.Add(new(new Message.Picture(isKey, offset, picture.ToArray()), _last, size));
        }
    }

    /// <summary>Reads the next unit that is not empty, without its start code and trailing zeros.</summary>
    private static bool TryTake(ref ReadOnlySpan<byte> data, out ReadOnlySpan<byte> unit)
    {
        ReadOnlySpan<byte> code = [0, 0, 1];
        while (data.IndexOf(code) is >= 0 and var at)
        {
            var rest = data[(at + code.Length)..];
            var next = rest.IndexOf(code);
            unit = (next < 0 ? rest : rest[..next]).TrimEnd((byte)0);
            data = next < 0 ? [] : rest[next..];
            if (!unit.IsEmpty)
            {
                return true;
            }
        }

        unit = default;
        return false;
    }

    private UnitKind KindOf(byte header) =>
        _isHevc
            ? ((header >> 1) & 0x3F) switch
            {
                >= 16 and <= 21 => UnitKind.Key,
                33 => UnitKind.Sequence,
                32 or 34 => UnitKind.Parameters,
                35 => UnitKind.Delimiter,
                _ => UnitKind.Other,
            }
            : (header & 0x1F) switch
            {
                5 => UnitKind.Key,
                6 => UnitKind.Message,
                7 => UnitKind.Sequence,
                8 => UnitKind.Parameters,
                9 => UnitKind.Delimiter,
                _ => UnitKind.Other,
            };

    /// <summary>Some broadcast encoders have no other key frames than recovery points (ISO/IEC 14496-10, D.1.8).</summary>
    private static bool IsRecoveryPoint(ReadOnlySpan<byte> unit)
    {
        var rest = unit[1..];
        while (rest.Length > 2)
        {
            if (rest[0] == 6)
            {
                return true;
            }

            if (rest[0] == 0xFF || rest[1] == 0xFF)
            {
                return false; // long messages come last
            }

            rest = rest[Math.Min(rest.Length, 2 + rest[1])..];
        }

        return false;
    }

    private enum UnitKind
    {
        Other,
        Key,
        Message,
        Sequence,
        Parameters,
        Delimiter,
    }
}

/// <summary>Reads frames of sound. A packet can have several frames, and a frame can span several packets.</summary>
internal sealed class SoundStream(byte type, Interleaving.Track track) : ElementaryStream(type)
{
    private SoundCoding? _coding;
    private byte[] _rest = [];
    private long _next;
    private bool _isLost;

    protected override void Lost() => (_rest, _isLost) = ([], true);

    protected override void Read(ReadOnlySpan<byte> data, long? decode, long offset)
    {
        var at = _rest.Length > 0 ? _next : decode ?? _next; // a packet's time is that of the first frame that begins in it
        var begins = _rest.Length > 0 ? decode : null;
        ReadOnlySpan<byte> frames = [.. _rest, .. data];
        // After a loss, data can look like a header. A real one has the same coding as before.
        (var isLost, _isLost) = (_isLost, false);
        while (frames.Length > 0)
        {
            if (SoundCoding.Read(frames) is not var (coding, header, bytes) || (isLost && coding != _coding))
            {
                if (frames.Length < 10)
                {
                    break; // the header is incomplete
                }

                isLost = true;
                frames = frames[(frames[1..].IndexOf((byte)0xFF) is >= 0 and var sync ? sync + 1 : frames.Length)..];
                continue;
            }

            if (bytes > frames.Length)
            {
                break;
            }

            track.Add(new(new Message.Sound(coding, frames[header..bytes].ToArray()), at, bytes));
            _coding = coding;
            (at, begins) = (begins ?? at + coding.FrameTicks, null);
            frames = frames[bytes..];
        }

        (_rest, _next) = (frames.ToArray(), at);
    }
}
