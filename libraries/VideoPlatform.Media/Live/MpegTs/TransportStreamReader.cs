using System.Buffers.Binary;
using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Live.Tracks;

namespace VideoPlatform.Media.Live.MpegTs;

/// <summary>
/// Reads a broadcaster's messages from an MPEG transport stream (ISO/IEC 13818-1, 2.4): the first programme with a picture, and its first
/// sound. A lost packet costs only the remainder of its frame.
/// </summary>
internal sealed class TransportStreamReader : IInputReader
{
    private const int MaxLost = 1 << 20;

    /// <summary>Descriptors and registrations of private data that is picture or sound (ETSI EN 300 468, 6.1; SMPTE's registry).</summary>
    private static readonly byte[] _foreignDescriptors = [0x6A, 0x7A, 0x7B, 0x7C];
    private static readonly string[] _foreignRegistrations = ["AC-3", "EAC3", "Opus", "AV01", "VP09", "BSSD"];

    private readonly InputBuffer _buffer = new();
    private readonly Interleaving _frames = new();
    private readonly Dictionary<int, TableSection> _tables = new() { [0] = new() };
    private readonly Dictionary<int, ElementaryStream> _tracks = [];
    private int _programme = -1;
    private int _lost;
    private TimedMessage? _announcement;

    /// <summary>
    /// True if <see cref="TrackRule"/> supports the programme's tracks, <see langword="null"/> before their table was read.
    /// </summary>
    public bool? IsKnown { get; private set; }

    public void Add(ReadOnlySpan<byte> bytes)
    {
        _buffer.Add(bytes);
        while (_buffer.Waiting is { Length: >= TransportPacket.Length } waiting)
        {
            if (waiting[0] == TransportPacket.Sync)
            {
                Read(new(waiting[..TransportPacket.Length]));
                _buffer.Skip(TransportPacket.Length);
                continue;
            }

            var next = waiting[1..].IndexOf(TransportPacket.Sync);
            var skipped = next < 0 ? waiting.Length : next + 1;
            _buffer.Skip(skipped);
            _lost += skipped;
            if (_lost > MaxLost)
            {
                throw new InvalidDataException("The input is not an MPEG transport stream. Set the encoder to MPEG-TS over SRT.");
            }
        }
    }

    public TimedMessage? Next()
    {
        (var announcement, _announcement) = (_announcement, null);
        return announcement ?? _frames.Next();
    }

    public void Complete()
    {
        foreach (var track in _tracks.Values)
        {
            track.Complete();
        }

        _frames.HasBoth = false;
    }

    private void Read(in TransportPacket packet)
    {
        var id = packet.Id;
        if (packet.Payload.IsEmpty)
        {
            return;
        }

        if (_tracks.TryGetValue(id, out var track))
        {
            track.Add(packet);
        }
        else if (_tables.TryGetValue(id, out var table) && table.Add(packet.Starts, packet.Payload) is { } section)
        {
            if (id == 0)
            {
                ReadProgrammes(section);
            }
            else if (section[0] == 2 && (_programme < 0 || _programme == id))
            {
                ReadTracks(id, section);
            }
        }
    }

    /// <summary>Reads the programme association table (2.4.4.3).</summary>
    private void ReadProgrammes(ReadOnlySpan<byte> section)
    {
        for (var rest = section[8..^4]; rest.Length >= 4; rest = rest[4..])
        {
            if (BinaryPrimitives.ReadUInt16BigEndian(rest) != 0)
            {
                _tables.TryAdd(BinaryPrimitives.ReadUInt16BigEndian(rest[2..]) & 0x1FFF, new());
            }
        }
    }

    /// <summary>Reads a programme map table (2.4.4.8). It is repeated, and changes when a track does.</summary>
    private void ReadTracks(int id, ReadOnlySpan<byte> section)
    {
        var rest = section[Math.Min(section.Length - 4, 12 + (BinaryPrimitives.ReadUInt16BigEndian(section[10..]) & 0x0FFF))..^4];
        (int Id, byte Type)? picture = null,
            sound = null;
        var hasForeign = false;
        while (rest.Length >= 5)
        {
            var (type, track, described) = (
                rest[0],
                BinaryPrimitives.ReadUInt16BigEndian(rest[1..]) & 0x1FFF,
                Math.Min(rest.Length - 5, BinaryPrimitives.ReadUInt16BigEndian(rest[3..]) & 0x0FFF)
            );
            if (type is PictureCoding.Avc or PictureCoding.Hevc)
            {
                picture ??= (track, type);
            }
            else if (type is 0x0F or 0x03 or 0x04)
            {
                sound ??= (track, type);
            }
            else
            {
                hasForeign |= IsForeign(type, rest.Slice(5, described));
            }

            rest = rest[(5 + described)..];
        }

        if (picture is not null || hasForeign)
        {
            _programme = id;
        }
        else if (sound is null)
        {
            return; // no picture and no sound: another programme may have them
        }

        IsKnown ??= !hasForeign || (picture is not null && sound is not null);
        foreach (var gone in _tracks.Keys.Where(track => track != picture?.Id && track != sound?.Id).ToList())
        {
            _tracks.Remove(gone);
        }

        foreach (var (track, type) in new[] { picture, sound }.OfType<(int, byte)>())
        {
            if (!_tracks.TryGetValue(track, out var known) || known.Type != type)
            {
                _tracks[track] = type is PictureCoding.Avc or PictureCoding.Hevc
                    ? new PictureStream(type, _frames.Pictures)
                    : new SoundStream(type, _frames.Sounds);
            }
        }

        _frames.HasBoth = picture is not null && sound is not null;
        _announcement = new(new Message.Announcement(picture is not null), 0, section.Length);
    }

    /// <summary>Pictures and sounds that are not supported: MPEG-2, MPEG-4, VC-1, LATM, AC-3, DTS and similar.</summary>
    private static bool IsForeign(byte type, ReadOnlySpan<byte> descriptors)
    {
        if (type != 0x06)
        {
            return type is 0x01 or 0x02 or 0x10 or 0x11 or 0x1C or 0x21 or 0x33 or 0xEA or (>= 0x80 and <= 0x85) or 0x87 or 0x8A;
        }

        for (; descriptors.Length >= 2 && descriptors.Length >= 2 + descriptors[1]; descriptors = descriptors[(2 + descriptors[1])..])
        {
            if (
                _foreignDescriptors.Contains(descriptors[0])
                || (
                    descriptors[0] == 0x05
                    && descriptors[1] >= 4
                    && _foreignRegistrations.Contains(System.Text.Encoding.ASCII.GetString(descriptors.Slice(2, 4)))
                )
            )
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Assembles a table's section from its packets (2.4.4.1).</summary>
    private sealed class TableSection
    {
        private readonly InputBuffer _bytes = new();

        /// <returns>The section when it is complete and its checksum is right, otherwise <see langword="null"/>.</returns>
        public byte[]? Add(bool starts, ReadOnlySpan<byte> payload)
        {
            if (starts)
            {
                _bytes.Clear();
                payload = payload[Math.Min(payload.Length, payload[0] + 1)..];
            }
            else if (_bytes.Waiting.IsEmpty)
            {
                return null;
            }

            _bytes.Add(payload);
            var section = _bytes.Waiting;
            if (
                section.Length < 3
                || 3 + (BinaryPrimitives.ReadUInt16BigEndian(section[1..]) & 0x0FFF) is var length && section.Length < length
            )
            {
                return null;
            }

            var whole = section[..length].ToArray();
            _bytes.Clear();
            return length >= 16 && TransportStream.Checksum(whole) == 0 ? whole : null;
        }
    }
}
