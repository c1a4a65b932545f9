using System.Buffers.Binary;
using System.Security.Cryptography;
using Live.Ingest.Rtmp;

namespace Live.Tests.Rtmp;

/// <summary>Makes and compares the messages of RTMP clients.</summary>
internal static class Messages
{
    public static RtmpMessage Command(params object?[] values) => new(RtmpType.Command, 0, 0, AmfWriter.Write(values));

    public static RtmpMessage Connect(string app = "live") => Command("connect", 1.0, new Dictionary<string, object?> { ["app"] = app });

    /// <param name="command">publish or play.</param>
    public static RtmpMessage[] Request(string command, string path) =>
        [Connect(), Command("createStream", 2.0, null), Command(command, 3.0, null, path) with { StreamId = 1 }];

    public static RtmpMessage Control(RtmpType type, uint number) => new(type, 0, 0, BytesOf(number));

    /// <param name="start">The body's first bytes in hexadecimal. Numbered bytes follow.</param>
    public static RtmpMessage Video(uint timestamp, string start = "2701", int moreBytes = 20) =>
        new(RtmpType.Video, 1, timestamp, (byte[])[.. Hex(start), .. Enumerable.Range(0, moreBytes).Select(i => (byte)(i % 251))]);

    public static RtmpMessage Audio(uint timestamp, string start = "AF01") => Video(timestamp, start) with { Type = RtmpType.Audio };

    public static RtmpMessage Data(params string[] names) =>
        new(RtmpType.Data, 1, 0, AmfWriter.Write([.. names, new Dictionary<string, object?> { ["videocodecid"] = 7.0 }]));

    public static byte[] Hex(string text) => Convert.FromHexString(text.Replace(" ", "", StringComparison.Ordinal));

    public static byte[] BytesOf(uint number) => Hex($"{number:X8}");

    public static IEnumerable<RtmpMessage> TagsOf(string flvFile)
    {
        var flv = File.ReadAllBytes(flvFile);
        for (var at = 13; at < flv.Length; )
        {
            var length = BinaryPrimitives.ReadInt32BigEndian(flv.AsSpan(at)) & 0xFFFFFF;
            var timestamp = uint.RotateRight(BinaryPrimitives.ReadUInt32BigEndian(flv.AsSpan(at + 4)), 8);
            yield return new((RtmpType)flv[at], 1, timestamp, flv.AsMemory(at + 11, length));
            at += 11 + length + 4;
        }
    }

    /// <summary>Returns a copy with a few bytes changed, inserted or removed.</summary>
    public static byte[] Damage(IEnumerable<byte> valid, Random random)
    {
        var bytes = valid.ToList();
        for (var changes = random.Next(1, 5); changes > 0 && bytes.Count > 0; changes--)
        {
            var at = random.Next(bytes.Count);
            bytes.RemoveAt(at);
            bytes.InsertRange(at, random.GetItems<byte>([0, 255, (byte)random.Next(24), (byte)random.Next()], random.Next(2, 10) / 4));
        }

        return [.. bytes];
    }

    public static void AssertSame(IEnumerable<RtmpMessage> expected, IEnumerable<RtmpMessage> actual) =>
        Assert.Equal(expected.Select(Describe), actual.Select(Describe));

    private static string Describe(RtmpMessage message) =>
        $"{message.Type} {message.StreamId} {message.Timestamp} ms {message.Body.Length} bytes "
        + Convert.ToHexString(SHA256.HashData(message.Body.Span));
}
