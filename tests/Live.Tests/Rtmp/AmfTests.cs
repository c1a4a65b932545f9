using System.Text.Json;
using Live.Ingest.Rtmp;
using static Live.Tests.Rtmp.Messages;

namespace Live.Tests.Rtmp;

public sealed class AmfTests
{
    private readonly Random _random = RunOrder.NewRandom();

    [Theory]
    [InlineData("00 3FF8000000000000", "1.5")]
    [InlineData("01 01", "true")]
    [InlineData("02 0001 61", "\"a\"")]
    [InlineData("03 0001 61 05 000009", """{"a":null}""")]
    [InlineData("06", "null")]
    [InlineData("07 0001", "null")]
    [InlineData("08 FFFFFFFF 0001 61 0100 000009", """{"a":false}""")]
    [InlineData("0A 00000002 02 0004 68766331 05", """["hvc1",null]""")]
    [InlineData("0B 0000000000000000 0000", "null")]
    [InlineData("0C 00000001 61", "\"a\"")]
    [InlineData("10 0001 54 0001 61 05 000009", """{"a":null}""")]
    public void Each_type_is_read_to_its_end_and_refused_if_incomplete(string hex, string json)
    {
        AmfReader reader = new(Hex($"{hex} 02 0001 7A"));
        Assert.Equal(json, JsonSerializer.Serialize(reader.Read()));
        Assert.Equal("z", reader.Read());
        Assert.All(Enumerable.Range(1, Hex(hex).Length - 1), length => Assert.Throws<InvalidDataException>(() => Read(Hex(hex)[..length])));
    }

    [Fact]
    public void Written_values_are_read_back()
    {
        for (var round = Amount.Of(500, 20_000); round > 0; round--)
        {
            var value = RandomValue(depth: 4);
            Assert.Equal(JsonSerializer.Serialize(value), JsonSerializer.Serialize(Read(AmfWriter.Write(value))));
        }
    }

    [Theory]
    [InlineData("0A 00000001", "")]
    [InlineData("03 0001 61", "000009")]
    public void Nesting_is_limited(string open, string close)
    {
        Assert.NotNull(Read(Nested(AmfReader.MaxDepth)));
        var refusal = Assert.Throws<InvalidDataException>(() => Read(Nested(AmfReader.MaxDepth + 1)));
        Assert.Equal("A command has more than 16 levels of nesting.", refusal.Message);

        byte[] Nested(int depth) =>
            Hex($"{string.Concat(Enumerable.Repeat(open, depth))} 05 {string.Concat(Enumerable.Repeat(close, depth))}");
    }

    [Fact]
    public void A_damaged_command_is_read_or_refused_without_a_large_allocation()
    {
        var (rounds, refused) = (Amount.Of(5000, 500_000), 0);
        for (var round = 0; round < rounds; round++)
        {
            var body = Damage(AmfWriter.Write("publish", 1.0, RandomValue(depth: 3), "show"), _random);
            var before = GC.GetAllocatedBytesForCurrentThread();
            try
            {
                _ = new RtmpCommand(new(RtmpType.Command, 0, 0, body));
            }
            catch (InvalidDataException)
            {
                refused++;
            }

            Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 1 << 20);
        }

        Assert.InRange(refused, 1, rounds - 1);
    }

    [Fact]
    public void An_AMF3_command_is_read_after_its_format_byte() =>
        Assert.Equal("live", new RtmpCommand(new(RtmpType.Amf3Command, 0, 0, (byte[])[0, .. Connect().Body.Span])).Application);

    private static object? Read(byte[] bytes) => new AmfReader(bytes).Read();

    private object? RandomValue(int depth) =>
        _random.Next(depth > 0 ? 6 : 3) switch
        {
            0 => null,
            1 => _random.NextDouble(),
            2 => _random.GetString("a\0\té語", _random.Next(8)),
            _ => Enumerable.Range(0, _random.Next(4)).ToDictionary(i => new string('é', i), _ => RandomValue(depth - 1)),
        };
}
