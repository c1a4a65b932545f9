using Lifecycle.Contracts.Live;

namespace Live.Ingest.Rtmp;

/// <summary>Everything that the server itself sends: control messages (5.4, 7.1.7) and responses to commands (7.2).</summary>
internal static class ServerMessages
{
    /// <summary>A connection publishes or plays one stream at a time, so it has one message stream.</summary>
    public const uint StreamId = 1;

    public const byte PingRequest = 6;

    private const byte StreamBegin = 0;
    private const byte StreamEof = 1;
    private const byte PingResponse = 7;
    private const byte DynamicLimit = 2;
    private const uint WindowBytes = 5_000_000;

    public static RtmpMessage ChunkSize { get; } = Control(RtmpType.SetChunkSize, BytesOf(RtmpWriter.ChunkBytes));

    public static RtmpMessage[] Settings { get; } =
    [
        Control(RtmpType.WindowSize, BytesOf(WindowBytes)),
        Control(RtmpType.PeerBandwidth, [.. BytesOf(WindowBytes), DynamicLimit]),
        ChunkSize,
    ];

    public static RtmpMessage Ping { get; } = Event(PingRequest, 0);

    public static RtmpMessage PublishStarted { get; } = Status("status", "NetStream.Publish.Start", "Publishing.");

    public static RtmpMessage AlreadyPublished { get; } =
        Status("error", "NetStream.Publish.BadName", "The stream already has a broadcaster.");

    public static RtmpMessage[] PlayStarted { get; } = [Event(StreamBegin, StreamId), Status("status", "NetStream.Play.Start", "Playing.")];

    public static RtmpMessage PlayDenied { get; } = Status("error", "NetStream.Play.Failed", "Playing was refused.");

    public static RtmpMessage[] BroadcastStarted { get; } =
    [Event(StreamBegin, StreamId), Status("status", "NetStream.Play.PublishNotify", "The broadcast has started.")];

    /// <summary>ffmpeg takes the status as the end of its input.</summary>
    public static RtmpMessage[] BroadcastEnded { get; } =
    [Event(StreamEof, StreamId), Status("status", "NetStream.Play.UnpublishNotify", "The broadcast has ended.")];

    public static RtmpMessage PublishDenied(PublishRefusal refusal)
    {
        var reason = refusal switch
        {
            PublishRefusal.WrongKey => "Check the stream key.",
            PublishRefusal.NotOpen => "The stream has ended, or is not ready yet.",
            PublishRefusal.ChannelRefused => "The channel cannot begin a broadcast. Its page says why.",
            PublishRefusal.NoSlot => "No worker is free. Try again later.",
            PublishRefusal.PublishedElsewhere => "The stream already has a broadcaster.",
            PublishRefusal.TooManyPushes => "The encoder has reconnected too often. Begin a new stream.",
            _ => "The server is unavailable. Try again in a moment.",
        };
        return Status("error", "NetStream.Publish.Denied", $"The push was refused. {reason}");
    }

    public static RtmpMessage Connected(double transaction)
    {
        Dictionary<string, object?> server = new() { ["fmsVer"] = "FMS/3,0,1,123", ["capabilities"] = 31.0 };
        var information = Information("status", "NetConnection.Connect.Success", "Connected.");
        information["objectEncoding"] = 0.0;
        return Control(RtmpType.Command, AmfWriter.Write("_result", transaction, server, information));
    }

    /// <summary>Must fit into the default chunk of 128 bytes, because no settings precede it.</summary>
    public static RtmpMessage UnknownApplication(double transaction)
    {
        var information = Information("error", "NetConnection.Connect.InvalidApp", "The URL must end with /live.");
        return Control(RtmpType.Command, AmfWriter.Write("_error", transaction, null, information));
    }

    public static RtmpMessage StreamCreated(double transaction) =>
        Control(RtmpType.Command, AmfWriter.Write("_result", transaction, null, (double)StreamId));

    public static RtmpMessage Acknowledgement(uint receivedBytes) => Control(RtmpType.Acknowledgement, BytesOf(receivedBytes));

    public static RtmpMessage Pong(RtmpMessage ping) => Control(RtmpType.UserControl, [0, PingResponse, .. ping.Body.Span[2..]]);

    private static RtmpMessage Status(string level, string code, string description) =>
        new(RtmpType.Command, StreamId, 0, AmfWriter.Write("onStatus", 0.0, null, Information(level, code, description)));

    private static Dictionary<string, object?> Information(string level, string code, string description) =>
        new()
        {
            ["level"] = level,
            ["code"] = code,
            ["description"] = description,
        };

    private static RtmpMessage Event(byte type, uint value) => Control(RtmpType.UserControl, [0, type, .. BytesOf(value)]);

    private static RtmpMessage Control(RtmpType type, byte[] body) => new(type, 0, 0, body);

    private static byte[] BytesOf(uint value) => [(byte)(value >> 24), (byte)(value >> 16), (byte)(value >> 8), (byte)value];
}
