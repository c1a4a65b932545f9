using Media.Tests.Kinds;
using VideoPlatform.Media;
using VideoPlatform.Media.Posters;

namespace Media.Tests.Editing;

public sealed class PosterTests
{
    private const string Photo = "color=s=96x64:r=1:d=1,drawbox=0:0:32:32:red:fill";

    /// <summary>Not every ffmpeg has an encoder for it.</summary>
    private const string PhotoInWebp = "UklGRioAAABXRUJQVlA4TB0AAAAvX8APAA8Q0x/zHwYibZv7N110PhjR/wmA3eb6BwA=";

    private static readonly PosterEncoder _encoder = new(Pipeline.Ffmpeg);

    /// <param name="x">With <paramref name="y"/>, where the stored image's upper left corner belongs.</param>
    [Theory]
    [InlineData("jpg", 6, 1, 0)]
    [InlineData("png", 8, 0, 1)]
    [InlineData("webp", 3, 1, 1)]
    [InlineData("jpg", 1, 0, 0, Traits = ["Category", "Long"])]
    [InlineData("jpg", 2, 1, 0, Traits = ["Category", "Long"])]
    [InlineData("jpg", 4, 0, 1, Traits = ["Category", "Long"])]
    [InlineData("jpg", 5, 0, 0, Traits = ["Category", "Long"])]
    [InlineData("jpg", 7, 1, 1, Traits = ["Category", "Long"])]
    public async Task An_image_is_turned_upright_and_loses_its_metadata(string format, byte orientation, int x, int y)
    {
        var poster = await _encoder.FromImageAsync(await PhotoAsync(format, orientation), Ct);
        var shown = await Frames.OfAsync(await Sources.WriteAsync(poster, "jpg"));
        Assert.Equal(orientation < 5 ? (96, 64) : (64, 96), (shown.Width, shown.Height));
        shown.AssertColour([255, 0, 0], x, y);
        Assert.Equal((-1, -1), (poster.AsSpan().IndexOf("Exif"u8), poster.AsSpan().IndexOf("secret"u8)));
    }

    [Fact]
    public async Task A_large_image_is_scaled_down_and_one_beyond_the_limit_is_not_decoded()
    {
        var image = await File.ReadAllBytesAsync(await Clips.MakeAsync("png", "-update 1", "color=s=3840x16:r=1:d=1"), Ct);
        var shown = await Frames.OfAsync(await Sources.WriteAsync(await _encoder.FromImageAsync(image, Ct), "jpg"));
        Assert.Equal((1920, 8), (shown.Width, shown.Height));

        image[22] = 0x50; // the height becomes 20,496
        var refusal = await Assert.ThrowsAnyAsync<MediaFailureException>(() => _encoder.FromImageAsync(image, Ct));
        Assert.Contains("max pixel count", refusal.Failure.StderrTail, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("jpg")]
    [InlineData("png")]
    [InlineData("webp")]
    public async Task Damage_after_the_signature_never_changes_the_format(string format)
    {
        var (image, random) = (await PhotoAsync(format, 6), RunOrder.NewRandom());
        for (var i = 0; i < 500; i++)
        {
            var damaged = image[..random.Next(13, image.Length + 1)];
            damaged[random.Next(12, damaged.Length)] = (byte)random.Next(256);
            Assert.Equal(ImageHeader.Read(image)!.Demuxer, ImageHeader.Read(damaged)?.Demuxer);
        }
    }

    private static async Task<byte[]> PhotoAsync(string format, byte orientation)
    {
        var image =
            format == "webp"
                ? Convert.FromBase64String(PhotoInWebp)
                : await File.ReadAllBytesAsync(await Clips.MakeAsync(format, "-update 1", Photo), Ct);
        var header =
            format == "png"
                ? $"49492A00080000000100120103000100000{orientation:D3}00"
                : $"4D4D002A0000000800010112000300000001{orientation:D4}";
        byte[] exif = [.. Convert.FromHexString(header), .. new byte[6], .. "secret"u8];
        var length = (byte)exif.Length;
        return format switch
        {
            "jpg" => [.. image[..2], 0xFF, 0xE1, 0, (byte)(length + 8), .. "Exif\0\0"u8, .. exif, .. image[2..]],
            "png" => [.. image[..33], 0, 0, 0, length, .. "eXIf"u8, .. exif, 0, 0, 0, 0, .. image[33..]],
            _ => [.. "RIFF"u8, .. BitConverter.GetBytes(image.Length + length), .. image[8..], .. "EXIF"u8, length, 0, 0, 0, .. exif],
        };
    }
}
