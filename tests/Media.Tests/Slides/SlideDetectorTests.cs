using VideoPlatform.Media.Slides;

namespace Media.Tests.Slides;

/// <summary>Draws lectures at two frames a second. A line of text is a row of random dark pixels.</summary>
public sealed class SlideDetectorTests
{
    private const int Width = SmallFrame.Width;

    [Fact]
    public void Slides_with_the_same_heading_and_layout_are_told_apart() => Assert.Equal([0, 20, 40], StartsOf(60, at => Slide(at / 20)));

    [Fact]
    public void Bullets_that_appear_one_by_one_are_one_slide_that_is_read_when_it_is_complete()
    {
        var stills = Find(60, at => at < 40 ? Slide(0, lines: 1 + (at / 10)) : Slide(1));

        Assert.Equal([(0, 30, 40), (40, 40, 60)], stills.Select(still => (still.Start, still.Complete, still.End)));
    }

    [Fact]
    public void A_pointer_that_moves_and_rests_on_the_text_starts_no_slide() =>
        Assert.Equal([0, 40], StartsOf(80, at => Paint(Slide(at / 40), 30 + (at / 3 * 7), 38 + (at / 6 % 4 * 15), 4, 4, () => 90)));

    [Fact]
    public void A_camera_in_the_corner_starts_no_slide_even_if_the_speaker_sits_still_for_a_while() =>
        Assert.Equal([0, 40, 80], StartsOf(120, at => Paint(Slide(at / 40), 200, 108, 52, 32, Noise(at % 30 < 10 ? at / 30 * 30 : at))));

    [Fact]
    public void A_film_within_a_slide_is_part_of_that_slide() => Assert.Equal([0, 20, 80], StartsOf(100, at => at < 20 ? Slide(0)
                : at < 80 ? Paint(Slide(1, lines: 1), 60, 56, 140, 80, Noise(Math.Max(30, at)))
                : Slide(2)));

    [Fact]
    public void A_slide_that_returns_after_a_film_on_the_whole_screen_is_the_same_slide() =>
        Assert.Equal([0], StartsOf(80, at => at is < 20 or >= 60 ? Slide(0) : Film(at)));

    [Fact]
    public void Slides_that_the_speaker_skips_are_left_out() =>
        Assert.Equal([0, 26], StartsOf(50, at => Slide(Math.Clamp((at - 18) / 2, 0, 4))));

    [Fact]
    public void A_film_a_still_photo_and_an_empty_screen_have_no_slides()
    {
        Assert.Empty(Find(40, Film));
        Assert.Empty(Find(40, _ => Film(0)));
        Assert.Empty(Find(40, _ => new byte[SmallFrame.Bytes]));
        Assert.Empty(Find(0, Film));
    }

    private static IReadOnlyList<Still> Find(int frames, Func<int, byte[]> draw) =>
        SlideDetector.Find([.. Enumerable.Range(0, frames).Select(at => new SmallFrame(draw(at)))]);

    private static int[] StartsOf(int frames, Func<int, byte[]> draw) => [.. Find(frames, draw).Select(still => still.Start)];

    private static byte[] Film(int at) => Paint(new byte[SmallFrame.Bytes], 0, 0, Width, SmallFrame.Height, Noise(at));

    private static byte[] Slide(int number, int lines = 4)
    {
        var frame = Paint(new byte[SmallFrame.Bytes], 0, 0, Width, SmallFrame.Height, () => 255);
        Paint(frame, 16, 10, 100, 8, Ink(-1));
        for (var line = 0; line < lines; line++)
        {
            Paint(frame, 24, 38 + (15 * line), 150, 5, Ink((10 * number) + line));
        }

        return frame;
    }

    private static Func<int> Noise(int seed)
    {
        Random random = new(seed);
        return () => random.Next(256);
    }

    private static Func<int> Ink(int seed)
    {
        var noise = Noise(seed + 1000);
        return () => noise() < 100 ? 60 : 255;
    }

    private static byte[] Paint(byte[] frame, int left, int top, int width, int height, Func<int> grey)
    {
        for (var pixel = 0; pixel < width * height; pixel++)
        {
            frame[((top + (pixel / width)) * Width) + left + (pixel % width)] = (byte)grey();
        }

        return frame;
    }
}
