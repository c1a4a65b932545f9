using System.Runtime.InteropServices;

namespace VideoPlatform.Media.Captions;

/// <summary>Mono audio with 16 bits at 16 kHz, which Whisper takes without conversion. Times are milliseconds.</summary>
internal sealed class SpeechAudio(ReadOnlyMemory<byte> samples)
{
    public const int Rate = 16_000;

    private const int BytesPerMillisecond = 2 * Rate / 1000;
    private const int PauseLength = 200;
    private const int Step = 20;

    public int Length => samples.Length / BytesPerMillisecond;

    public SpeechAudio Between(int start, int end) =>
        new(samples[(Math.Clamp(start, 0, Length) * BytesPerMillisecond)..(Math.Clamp(end, 0, Length) * BytesPerMillisecond)]);

    /// <summary>Ends the audio at the quietest moment of its last quarter, so that no word is cut in two.</summary>
    public SpeechAudio UntilPause()
    {
        var ends = Enumerable.Range(0, (Length / 4 / Step) + 1).Select(index => Length - (index * Step));
        return Between(0, ends.MinBy(end => Between(end - PauseLength, end).Loudness()) - (PauseLength / 2));
    }

    public byte[] ToWav()
    {
        // The format: its size; PCM and one channel; samples and bytes a second; 2 bytes and 16 bits a sample.
        return
        [
            .. "RIFF"u8,
            .. Fields(36 + samples.Length),
            .. "WAVEfmt "u8,
            .. Fields(16, 0x1_0001, Rate, 2 * Rate, 0x10_0002),
            .. "data"u8,
            .. Fields(samples.Length),
            .. samples.Span,
        ];

        static byte[] Fields(params ReadOnlySpan<int> values) => MemoryMarshal.AsBytes(values).ToArray();
    }

    private long Loudness()
    {
        var sum = 0L;
        foreach (var sample in MemoryMarshal.Cast<byte, short>(samples.Span))
        {
            sum += Math.Abs((int)sample);
        }

        return sum;
    }
}
