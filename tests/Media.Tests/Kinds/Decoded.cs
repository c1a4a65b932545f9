using System.Numerics;
using System.Runtime.InteropServices;

namespace Media.Tests.Kinds;

/// <summary>Frames in RGB, as plain ffmpeg decodes them. The first one decides the size.</summary>
internal sealed record Frames(int Width, int Height, byte[][] Images)
{
    public static Task<Frames> OfAsync(Published video, string filter = "null") =>
        OfAsync(video.PlaylistOf(video.Catalogue.Video[0]), filter);

    public static async Task<Frames> OfAsync(string path, string filter = "null")
    {
        var options = $"-vf {filter} -fps_mode passthrough -enc_time_base 1/90000 -c:v ppm -pix_fmt rgb24 -f image2pipe".Split(' ');
        var bytes = await File.ReadAllBytesAsync(await Sources.MakeAsync("frames", "raw", ["-i", path, .. options]), Ct);
        var header = System.Text.Encoding.Latin1.GetString(bytes, 0, 20).Split(' ', '\n')[..4];
        var (width, height, skip) = (int.Parse(header[1]), int.Parse(header[2]), header.Sum(word => word.Length + 1));
        return new(width, height, [.. bytes.Chunk(skip + (3 * width * height)).Select(image => image[skip..])]);
    }

    /// <summary>Returns the colour at a fraction of width and height.</summary>
    public int[] At(Index frame, double x = 0.5, double y = 0.5) =>
        [.. Images[frame].Skip(3 * (((int)(y * (Height - 1)) * Width) + (int)(x * (Width - 1)))).Take(3)];

    public void AssertColour(int[] expected, double x = 0.5, double y = 0.5) =>
        Assert.All(Enumerable.Range(0, Images.Length), frame =>
            Assert.Equal(expected, At(frame, x, y), (one, other) => Math.Abs(one - other) <= 8)
        );

    /// <summary>Returns width by height of what is white.</summary>
    public double WhiteAspect(Index frame)
    {
        var white = Enumerable.Range(0, Width * Height).Where(i => Images[frame].AsSpan(3 * i, 3) is [> 160, > 160, > 160]).ToList();
        return (double)white.DistinctBy(i => i % Width).Count() / white.DistinctBy(i => i / Width).Count();
    }

    /// <summary>Returns the share of pixels that differ from both their left and right neighbour in the same direction.</summary>
    public double Combed() =>
        Images.Average(image =>
            Enumerable.Range(3, image.Length - 6).Average(i => (image[i] - image[i - 3]) * (image[i] - image[i + 3]) > 900 ? 1 : 0)
        );
}

/// <summary>The default audio track, as plain ffmpeg decodes it.</summary>
internal sealed record Heard(int Channels, float[] Samples)
{
    private const int Rate = 8000;

    public double Seconds => (double)Samples.Length / Channels / Rate;

    public static async Task<Heard> OfAsync(Published video)
    {
        var track = video.Catalogue.Audio[0];
        string[] fromZero = ["-copyts", "-af", "atrim=start=0"]; // 5.1 also decodes the priming, at negative times
        var raw = await Sources.MakeAsync("heard", "raw", ["-i", video.PlaylistOf(track), .. fromZero, "-ar", $"{Rate}", "-f", "f32le"]);
        return new(track.Channels, MemoryMarshal.Cast<byte, float>(await File.ReadAllBytesAsync(raw, Ct)).ToArray());
    }

    /// <summary>Returns the amplitude of a frequency during a tenth of a second.</summary>
    public double Amplitude(int hertz, double from = 0.4, int channel = 0) =>
        Enumerable
            .Range((int)(from * Rate), Rate / 10)
            .Aggregate(Complex.Zero, (sum, i) =>
                sum + Complex.FromPolarCoordinates(Samples[(i * Channels) + channel], Math.Tau * hertz * i / Rate)
            )
            .Magnitude / (Rate / 20);
}
