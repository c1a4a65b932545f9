using VideoPlatform.Media.Live.Tracks;

namespace Media.Tests.Live;

public sealed class MpegAudioTests
{
    /// <summary>A frame of 64 kbit/s has 8,000 bytes for each second of its samples (ISO/IEC 11172-3, 2.4.3.1).</summary>
    [Theory]
    [InlineData(MpegAudio.LayerThree, 48_000, 2, "FFFB5400", 192)]
    [InlineData(MpegAudio.LayerThree, 22_050, 1, "FFF380C0", 208)]
    [InlineData(MpegAudio.LayerThree, 8000, 1, "FFE388C0", 576)]
    [InlineData(MpegAudio.LayerTwo, 44_100, 2, "FFFD4000", 208)]
    [InlineData(MpegAudio.LayerTwo, 24_000, 1, "FFF584C0", 384)]
    public void Silence_is_a_frame_of_the_input_s_own_coding(byte layer, int rate, int channels, string header, int bytes)
    {
        SoundCoding coding = new(layer, rate, channels);

        var frame = MpegAudio.Silence(coding);

        Assert.Equal((header, bytes), (Convert.ToHexString(frame, 0, 4), frame.Length));
        Assert.Equal((coding, bytes), MpegAudio.Read(frame));
    }
}
