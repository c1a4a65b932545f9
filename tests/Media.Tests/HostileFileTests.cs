using System.Buffers.Binary;
using System.Text;
using VideoPlatform.Media;
using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Planning;

namespace Media.Tests;

/// <summary>Files with headers that would cost a demuxer or decoder gigabytes. They are refused, or read without that cost.</summary>
public sealed class HostileFileTests
{
    public static TheoryData<string, int, uint> Tables =>
        new()
        {
            { "stsz", 8, 40_000_000 },
            { "stts", 4, 200_000_000 },
            { "ctts", 8, int.MaxValue },
            { "stsc", 4, 100_000_000 },
            { "stco", 4, 500_000_000 },
            { "stss", 4, 500_000_000 },
            { "elst", 4, 100_000_000 },
            { "trun", 4, 100_000_000 },
        };

    /// <param name="at">The offset of the entry count in the box's body.</param>
    [Theory]
    [MemberData(nameof(Tables))]
    public async Task A_table_that_states_more_than_the_file_holds_is_refused(string table, int at, uint count)
    {
        var source = await Sources.MakeAsync(
            $"tables-{(table == "trun" ? "fragments" : "whole")}",
            "mp4",
            [
                .. Sources.Inputs(Sources.Picture("25", 2)),
                .. "-c:v libx264 -preset ultrafast -bf 2 -movflags".Split(' '),
                table == "trun" ? "+frag_keyframe+empty_moov" : "+faststart",
            ]
        );
        var content = await File.ReadAllBytesAsync(source);
        var box = content.AsSpan().IndexOf(Encoding.ASCII.GetBytes(table));
        Assert.True(box > 0);
        BinaryPrimitives.WriteUInt32BigEndian(content.AsSpan(box + 4 + at), count);
        var refused = await RefusedAsync(content);
        Assert.Matches(
            $"^The file is damaged: its {table} table declares {(table == "ctts" ? @"\d+" : count)} entries, "
                + "more than the file can contain[.]$",
            refused.Message
        );
        var withoutFtyp = content[BinaryPrimitives.ReadInt32BigEndian(content)..];
        Assert.Equal(refused.Message, (await RefusedAsync(withoutFtyp)).Message);
    }

    [Theory]
    [InlineData("moov", "trak")]
    [InlineData("moof", "mdia")]
    public async Task Boxes_that_nest_without_end_are_refused(string outer, string inner)
    {
        const int Levels = 200_000;
        var boxes = Enumerable.Range(1, Levels).SelectMany(level => Box.Header(level == 1 ? outer : inner, 8 * (Levels - level)));
        var refused = await RefusedAsync([.. Box.Write("ftyp", "isom"u8), .. boxes]);
        Assert.Equal("The file is damaged: its index has more than 16 levels of boxes.", refused.Message);
    }

    /// <summary>Checking the size of the first picture alone would miss this.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public async Task A_picture_that_becomes_huge_is_never_decoded()
    {
        var parts = new List<string>();
        foreach (var (colour, size, seconds) in ((string, string, string)[])[("red", "320x240", "1"), ("blue", "9000x8000", "0.08")])
        {
            parts.Add(
                await Sources.ClipAsync(
                    $"grows-{size}",
                    "ts",
                    $"color={colour}:s={size}:r=25:d={seconds}",
                    "",
                    "-c:v libx264 -preset ultrafast -threads 1"
                )
            );
        }
        var path = await Sources.WriteAsync([.. await File.ReadAllBytesAsync(parts[0]), .. await File.ReadAllBytesAsync(parts[1])], "ts");
        var frames = await Kinds.Frames.OfAsync(await Kinds.Clips.PublishAsync(path, "source_damaged"));
        Assert.Equal(27, frames.Images.Length); // the last red one is repeated
        Assert.All(Enumerable.Range(0, 27), frame => Assert.InRange(frames.At(frame)[0], 200, 255));
    }

    /// <summary>Changes some bytes of valid files. Each must be planned or refused permanently.</summary>
    [Theory]
    [InlineData(6, Traits = ["Category", "Thorough"])]
    [InlineData(100, Traits = ["Category", "Long"])]
    [InlineData(1000, Traits = ["Category", "Soak"])]
    public async Task Changed_files_are_encoded_or_refused(int files)
    {
        string[] kinds = ["mp4", "mkv", "ts", "avi", "flv", "ogg"];
        List<byte[]> originals = [];
        foreach (var kind in kinds)
        {
            originals.Add(
                await File.ReadAllBytesAsync(
                    await Sources.MakeAsync(
                        "changed",
                        kind,
                        [
                            .. Sources.Inputs(Sources.Picture("10", 1, size: "64x64"), Sources.Sine(1)),
                            "-c:v",
                            kind == "ogg" ? "libvpx" : "libx264",
                            "-c:a",
                            kind == "ogg" ? "libvorbis" : "aac",
                        ]
                    )
                )
            );
        }

        Random random = new(4);
        var outcomes = new Dictionary<string, int>(StringComparer.Ordinal);
        for (var i = 0; i < files; i++)
        {
            var content = originals[i % kinds.Length].ToArray();
            for (var changes = random.Next(1, 12); changes > 0; changes--)
            {
                // Favours the beginning, which has the headers, and the end, which has the index of an MP4.
                var at =
                    random.Next(3) == 0 ? random.Next(content.Length)
                    : random.Next(2) == 0 ? random.Next(Math.Min(2000, content.Length))
                    : content.Length - 1 - random.Next(Math.Min(2000, content.Length));
                content[at] = random.Next(3) == 0 ? (byte)0xff : (byte)random.Next(256);
            }

            var path = await Sources.WriteAsync(content, kinds[i % kinds.Length]);
            string outcome;
            try
            {
                await Pipeline.PlanAsync(path, Pipeline.Quick);
                outcome = "planned";
            }
            catch (MediaFailureException failure)
            {
                Assert.True(failure.Failure.IsPermanent, $"{i}: {failure.Message}\n{failure.Failure.StderrTail}");
                outcome = "refused";
            }

            outcomes[outcome] = outcomes.GetValueOrDefault(outcome) + 1;
        }

        Assert.True(outcomes is { Count: 2 }, string.Join(", ", outcomes)); // both must happen, or nothing was tested
    }

    private static async Task<MediaFailure> RefusedAsync(byte[] content)
    {
        var path = await Sources.WriteAsync(content, "mp4");
        return (await Assert.ThrowsAsync<MediaUnusableException>(() => ContentSniffer.CheckAsync(path, CancellationToken.None))).Failure;
    }
}
