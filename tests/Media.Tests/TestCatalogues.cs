using Lifecycle.Contracts.Media;

namespace Media.Tests;

/// <summary>Catalogues without media. An object's key is its lease and its index.</summary>
internal static class TestCatalogues
{
    public static Catalogue Part(params Track[] tracks) =>
        new()
        {
            Version = 1,
            DurationSeconds = 60,
            TargetSeconds = 7,
            Video = [.. tracks.OfType<VideoRendition>()],
            Audio = [.. tracks.OfType<AudioRendition>()],
        };

    public static VideoRendition Video(string name, int width, int segments) =>
        new()
        {
            Name = name,
            Codecs = "avc1.64001f",
            Timescale = 90_000,
            PeakBandwidth = 1000 * width,
            AverageBandwidth = 500 * width,
            Init = Stored("1/init"),
            Segments = Segments(segments, lease: 1),
            Width = width,
            Height = width * 9 / 16,
            FrameRate = 25,
        };

    public static AudioRendition Sound(int segments, int lease = 1) =>
        new()
        {
            Name = "audio",
            Codecs = "mp4a.40.2",
            Timescale = 90_000,
            PeakBandwidth = 130_000,
            AverageBandwidth = 128_000,
            Init = Stored($"{lease}/init"),
            Segments = Segments(segments, lease),
            Language = "und",
            Label = "Audio 1",
            Channels = 2,
            IsDefault = true,
        };

    public static IReadOnlyList<Segment> Segments(int count, int lease) =>
        [.. Enumerable.Range(0, count).Select(index => new Segment(Stored($"{lease}/{index}"), index * 540_000L, 540_000, 150, 10))];

    public static StoredObject Stored(string key) => new(key, 1000, "00", "video/mp4");
}
