using Live.Ingest.Rtmp;

namespace Live.Tests.Rtmp;

/// <summary>Cuts messages into chunks as clients do, with the shortest headers. It shares no code with the server's writer.</summary>
internal sealed class Chunker
{
    private readonly Dictionary<int, (RtmpMessage Message, uint Time)> _previous = [];
    private int _chunkBytes = 128;

    /// <summary>True for ffmpeg, false for librtmp.</summary>
    public bool RepeatsExtendedTime { get; set; } = true;

    public byte[] Join(params IEnumerable<RtmpMessage> messages) =>
        [.. messages.SelectMany(each => Cut(each, each.Type < RtmpType.Audio ? 2 : 3 + (int)each.StreamId)).SelectMany(chunk => chunk)];

    public IEnumerable<byte[]> Cut(RtmpMessage message, int chunkStream)
    {
        var isFull = !_previous.TryGetValue(chunkStream, out var last) || last.Message.StreamId != message.StreamId;
        var time = message.Timestamp - (isFull ? 0 : last.Message.Timestamp);
        var (format, fieldBytes) =
            isFull ? (0, 11)
            : (last.Message.Type, last.Message.Body.Length) != (message.Type, message.Body.Length) ? (1, 7)
            : last.Time != time ? (2, 3)
            : (3, 0);
        _previous[chunkStream] = (message, time);
        var fields = Messages.Hex(
            $"{Math.Min(time, 0xFFFFFF):X6} {message.Body.Length:X6} {(int)message.Type:X2} {message.StreamId:X2}000000"
        );
        var extended = time >= 0xFFFFFF ? Messages.BytesOf(time) : [];
        byte[] header = [.. Start(format, chunkStream), .. fields[..fieldBytes], .. extended];
        var rest = message.Body;
        do
        {
            var count = Math.Min(_chunkBytes, rest.Length);
            yield return [.. header, .. rest[..count].ToArray()];
            rest = rest[count..];
            header = [.. Start(3, chunkStream), .. RepeatsExtendedTime ? extended : []];
        } while (!rest.IsEmpty);

        if (message.Type == RtmpType.SetChunkSize)
        {
            _chunkBytes = (int)message.ReadNumber();
        }
    }

    private static byte[] Start(int format, int id) =>
        id switch
        {
            < 64 => [(byte)((format << 6) | id)],
            < 320 => [(byte)(format << 6), (byte)(id - 64)],
            _ => [(byte)((format << 6) | 1), (byte)(id - 64), (byte)((id - 64) >> 8)],
        };
}
