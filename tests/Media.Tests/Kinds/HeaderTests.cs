using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Planning;
using static Media.Tests.Kinds.Clips;

namespace Media.Tests.Kinds;

public sealed class HeaderTests
{
    [Theory]
    [InlineData("mov")]
    [InlineData("mkv")]
    public async Task A_damaged_header_loses_tracks_but_never_throws(string container)
    {
        var path = await MakeAsync(container, $"{H264} -c:a aac", Gray, Tones(1, 440));
        var header =
            container == "mkv"
                ? (await File.ReadAllBytesAsync(path, Ct))[..800]
                : Box.Find(await File.ReadAllBytesAsync(await AddAsync(path, "clap", new byte[32]), Ct), "moov").Body.ToArray();
        Random random = new(1);
        HashSet<int> counts = [];
        for (var round = 0; round < 3000; round++)
        {
            var damaged = header[..(round % 10 == 0 ? random.Next(1, header.Length) : header.Length)];
            for (var i = 0; i < 4; i++)
            {
                damaged[random.Next(damaged.Length)] = (byte)Math.Clamp(random.Next(-100, 356), 0, 255);
            }
            counts.Add((container == "mkv" ? MatroskaHeader.Tracks(damaged) : Mp4Header.Tracks(damaged)).Count);
        }
        Assert.Equal([0, 1, 2], counts.Order());
    }

    [Fact]
    public async Task Edit_lists_of_both_versions_are_read_as_written()
    {
        var path = await MakeAsync("mov", $"{H264} -video_track_timescale 500 -movie_timescale 1000", Gray);
        Random random = new(2);
        for (var round = 0u; round < 40; round++)
        {
            var version = round % 2;
            var edits = Enumerable.Range(0, random.Next(6)).Select(_ => (Length: Next(), Start: Next(), Rate: Next())).ToList();
            var words = edits.SelectMany(edit =>
                version == 0 ? [edit.Length, edit.Start, edit.Rate] : (uint[])[0, edit.Length, 0, edit.Start, edit.Rate]
            );
            var changed = await ChangeAsync(path, "elst", _ => Box.Fields([version << 24, (uint)edits.Count, .. words]));
            Assert.Equal(
                edits.Select(edit => new Edit(edit.Length / 1000.0, edit.Start / 500.0, edit.Rate / 65536.0)),
                Mp4Header.Tracks(Box.Find(await File.ReadAllBytesAsync(changed, Ct), "moov").Body)[0].Edits
            );
        }

        uint Next() => (uint)random.Next(1, int.MaxValue);
    }
}
