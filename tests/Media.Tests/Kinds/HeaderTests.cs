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
    public void The_last_duration_of_a_fragment_is_found_among_any_fields_and_damage_never_throws()
    {
        Random random = new(1);
        for (var round = 0; round < 3000; round++)
        {
            var (header, run, samples) = ((uint)random.Next() & 0x3B, (uint)random.Next() & 0xF05, (uint)random.Next(4));
            uint[] defaults = [header, 7, .. Present(header, (0x1, 0), (0x1, 0), (0x2, 0), (0x8, 30), (0x10, 0), (0x20, 0))];
            var entries = Enumerable
                .Range(41, (int)samples)
                .SelectMany(each => Present(run, (0x100, each), (0x200, 0), (0x400, 0), (0x800, 0)));
            uint[] table = [run, samples, .. Present(run, (0x1, 0), (0x4, 0)), .. entries];
            var fragment = Box.Write("traf", [.. Box.Write("tfhd", Box.Fields(defaults)), .. Box.Write("trun", Box.Fields(table))]);
            Dictionary<int, TrackHeader> tracks = new() { [0] = Track(3), [1] = Track(7) };

            Assert.True(Mp4Fragments.TryExtend(tracks, fragment));

            var expected =
                samples == 0 ? 10
                : (run & 0x100) != 0 ? 40 + (int)samples
                : (header & 0x8) != 0 ? 30
                : 20;
            Assert.Equal((10, expected), (tracks[0].LastDuration, tracks[1].LastDuration));
            fragment[random.Next(fragment.Length)] = (byte)random.Next(256);
            _ = Mp4Fragments.TryExtend(tracks, fragment);
        }

        static TrackHeader Track(int id) => new("avc1", false, []) { LastDuration = 10, Fragments = new(id, 20) };

        static IEnumerable<uint> Present(uint flags, params (uint Flag, int Value)[] fields) =>
            fields.Where(field => (flags & field.Flag) != 0).Select(field => (uint)field.Value);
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
