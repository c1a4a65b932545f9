namespace Captions.Tests;

public sealed class Cea608Tests
{
    private readonly Random _random = RunOrder.NewRandom();

    [Fact]
    public void Each_channel_gets_its_captions_however_many_pairs_a_frame_has()
    {
        for (var round = 0; round < Amount.Of(100, 5000); round++)
        {
            Cea608Reader reader = new();
            List<(int Channel, Cue Cue)> sent = [];
            for (var time = 0; time < 10_000; time += 1000)
            {
                var (channel, top, bottom) = (_random.Next(4), Word(), Word());
                foreach (var frame in Encode(channel, $"#1420|#1440|{top}|#1460|{bottom}").Chunk(3 * _random.Next(1, 50)))
                {
                    reader.Add(time, [.. frame, 0xFC, 0x80, 0x80, 0xFE, 0xC1, 0xC1]); // with padding and CEA-708
                }

                reader.Add(time + 100, Encode(channel, "#142F"));
                reader.Add(time + 900, Encode(channel, "#142C"));
                sent.Add((channel, new(time + 100, time + 900, $"{top}\n{bottom}")));
            }

            Assert.Equal(
                sent.OrderBy(each => each.Channel),
                reader.Complete().SelectMany((cues, index) => cues.Select(cue => (index, cue)))
            );
        }

        string Word() => _random.GetString("abcXYZ019,?", _random.Next(1, 33));
    }

    [Theory]
    [InlineData("#1425|#142D|one/#1425|#142D|two/ more/#142C", "0-1 one, 1-3 two more")]
    [InlineData("#1425|one|#142D|two/#142C", "0-2 one, 0-1 two")]
    [InlineData("#1429|#1460|se~or U|#1224|#112E|#1137/#142C", "0-1 señor Ü <i>♪</i>")]
    [InlineData("#1420|ax|#1421|#0103|title|#142A|page|#1420|b/#142F", "1-3 ab")]
    public void Modes_and_characters_are_followed(string seconds, string expected)
    {
        Cea608Reader reader = new();
        foreach (var (second, parts) in seconds.Split('/').Index())
        {
            reader.Add(1000 * second, Encode(2, parts));
        }

        Assert.Equal(expected, string.Join(", ", reader.Complete()[2].Select(cue => $"{cue.Start / 1000}-{cue.End / 1000} {cue.Text}")));
    }

    [Fact]
    public void A_caption_that_is_not_erased_ends_after_half_a_minute()
    {
        Cea608Reader reader = new();
        reader.Add(1000, Encode(0, "#1420|break|#142F"));
        reader.Add(900_000, Encode(0, "#1420|back|#142F"));
        Assert.Equal(new Cue(1000, 31_000, "break"), reader.Complete()[0][0]);
    }

    [Fact]
    public void Any_bytes_give_valid_cues()
    {
        Cea608Reader reader = new();
        for (var frame = 0; frame < Amount.Of(20_000, 500_000); frame++)
        {
            var (first, second) = (_random.Next(frame % 2 == 0 ? 32 : 128), _random.Next(128));
            reader.Add(frame + _random.Next(-9, 9), [(byte)(0xFC + _random.Next(2)), WithParity(first), WithParity(second), 0xFC]);
        }

        var cues = reader.Complete().SelectMany(each => each).ToList();
        Assert.NotEmpty(cues);
        Assert.All(cues, cue => Assert.InRange(cue.Start, 0, cue.End - 1));
        Assert.All(cues, cue => Assert.DoesNotMatch(@"-->|\n\n|^\n|\n\z|<(?!/?i>)", cue.Text));
    }

    [Fact]
    public void Endless_captions_are_refused()
    {
        var (reader, line) = (new Cea608Reader(), Encode(0, "#142D|a"));
        Assert.Throws<CaptionFormatException>(() => Enumerable.Range(0, 400_000).ToList().ForEach(time => reader.Add(time, line)));
    }

    private static byte WithParity(int bits) => (byte)(int.PopCount(bits) % 2 == 0 ? bits | 0x80 : bits);

    /// <param name="parts">Texts and control codes between bars. Each code is sent twice.</param>
    private static byte[] Encode(int channel, string parts) =>
        [
            .. from part in parts.Split('|')
            from pair in (part[0] == '#' ? Convert.FromHexString(part[1..] + part[1..]) : Encoding.ASCII.GetBytes(part)).Chunk(2)
            let first = pair[0] | (part[0] == '#' ? 8 * (channel % 2) : 0)
            from each in new[] { (byte)(0xFC + (channel / 2)), WithParity(first), WithParity(pair.ElementAtOrDefault(1)) }
            select each,
        ];
}
