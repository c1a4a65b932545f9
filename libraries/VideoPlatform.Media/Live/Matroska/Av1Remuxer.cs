using System.Buffers;
using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Live.MpegTs;
using VideoPlatform.Media.Live.Tracks;

namespace VideoPlatform.Media.Live.Matroska;

/// <summary>
/// Turns what <see cref="TransportStream"/> has written into Matroska if the video is AV1, which ffmpeg cannot read from a transport
/// stream. Any other input passes unchanged.
/// </summary>
internal sealed class Av1Remuxer
{
    /// <summary>Bounds a frame, and the frames that wait for the other track's first one.</summary>
    private const int MaxBytes = 32 << 20;

    private readonly InputBuffer _packets = new();
    private readonly InputBuffer _frame = new();
    private readonly ArrayBufferWriter<byte> _written = new();
    private bool? _isAv1;
    private bool _isVideo;
    private bool _isKey;
    private long _ticks;
    private long _originTicks;
    private long _endTicks;
    private byte[]? _firstKeyFrame;
    private SoundCoding? _audio;
    private bool _hasHeader;

    /// <summary>ffmpeg's name of the output's format. It is known after the first <see cref="Add"/>.</summary>
    public string Format => _isAv1 == true ? "matroska" : "mpegts";

    /// <param name="bytes">The first ones must include the tables.</param>
    /// <exception cref="InvalidDataException">A limit is exceeded.</exception>
    public byte[] Add(byte[] bytes)
    {
        if (!(_isAv1 ??= TransportStream.HasAv1(bytes)))
        {
            return bytes;
        }

        for (_packets.Add(bytes); _packets.Waiting.Length >= TransportPacket.Length; _packets.Skip(TransportPacket.Length))
        {
            Read(_packets.Waiting[..TransportPacket.Length]);
        }

        return Take();
    }

    /// <summary>Ends a transport stream. Another one with the same codecs can follow, and continues its time.</summary>
    /// <returns>The last frame.</returns>
    public byte[] Complete()
    {
        EndFrame();
        _audio ??= SoundCoding.Usual;
        (_originTicks, _ticks) = (_endTicks, 0);
        return Take();
    }

    /// <summary>The packets of a frame are adjacent, so any start ends the previous frame.</summary>
    private void Read(ReadOnlySpan<byte> bytes)
    {
        TransportPacket packet = new(bytes);
        if (packet.Starts)
        {
            EndFrame();
            _isVideo = packet.Id == TransportStream.Picture;
            _isKey = !_isVideo || (bytes[5] & 0x40) != 0; // the random access indicator
        }

        if (packet.Id is TransportStream.Picture or TransportStream.Sound)
        {
            _frame.Add(packet.Payload);
        }

        if (_frame.Waiting.Length > MaxBytes || (!_hasHeader && _written.WrittenCount > MaxBytes))
        {
            throw new InvalidDataException("The AV1 video has no sequence header, or too large a frame. Restart the encoder.");
        }
    }

    private void EndFrame()
    {
        if (PesHeader.Read(_frame.Waiting) is { Presentation: { } time } header && _frame.Waiting.Length > header.Bytes)
        {
            var data = _frame.Waiting[header.Bytes..];
            if (_isVideo)
            {
                _firstKeyFrame ??= Av1Units.FindSequence(data, out var payload).IsEmpty || payload.IsEmpty ? null : data.ToArray();
            }
            else
            {
                _audio ??= SoundCoding.Read(data)?.Coding ?? OpusAudio.Coding;
                data = _audio == OpusAudio.Coding ? OpusAudio.Unpack(data) : data;
            }

            _ticks += ((time - _ticks) << 31) >> 31; // times have 33 bits, and wrap around after 26 hours
            var at = _originTicks + Math.Max(0, _ticks);
            _endTicks = Math.Max(_endTicks, at + (_audio ?? SoundCoding.Usual).FrameTicks);
            _written.Write(MatroskaWriter.Frame(_isVideo, at * 1000 / TrackClock.Second, _isKey, data));
        }

        _frame.Clear();
    }

    private byte[] Take()
    {
        if (_firstKeyFrame is null || _audio is null)
        {
            return [];
        }

        var sequence = Av1Units.FindSequence(_firstKeyFrame, out var payload);
        byte[] taken = [.. _hasHeader ? [] : MatroskaWriter.Header(sequence, Av1Sequence.Read(payload), _audio), .. _written.WrittenSpan];
        _hasHeader = true;
        _written.ResetWrittenCount();
        return taken;
    }
}
