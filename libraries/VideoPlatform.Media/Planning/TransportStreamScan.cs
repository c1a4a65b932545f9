using VideoPlatform.Media.Boxes;

namespace VideoPlatform.Media.Planning;

/// <summary>What ffmpeg would get wrong in a transport stream, found in the headers of its frames (ISO/IEC 13818-1, 2.4.3.6).</summary>
/// <param name="HasLongGap">
/// Whether a track pauses for more than ten seconds, and the clock never changes. ffmpeg mistakes that for a clock change and shifts
/// everything after it, so that picture and sound drift apart.
/// </param>
/// <param name="ChangesSampleRate">
/// Whether an AAC track does. Most of its frames have no time, and ffmpeg computes theirs with the first rate. The errors would be
/// corrected like gaps, with clicks and a wrong pitch.
/// </param>
/// <param name="IsContinuous">Whether no track has a jump in its times that ffmpeg must close.</param>
internal sealed record TransportStreamScan(bool HasLongGap = false, bool ChangesSampleRate = false, bool IsContinuous = false)
{
    private const int BlockPackets = 16_384;
    private const long Second = VideoPlan.Timescale;

    /// <summary>ffmpeg's own limit (<c>-dts_delta_threshold</c>).</summary>
    private const long MaxKnownGap = 10 * Second;

    /// <summary>ffmpeg takes a longer step back for a clock change. No option sets this.</summary>
    private const long MaxStepBack = Second / 10;

    /// <summary>A gap is a pause if another track has advanced this far in the meantime. Otherwise the clock has changed.</summary>
    private const long GoneOn = 5 * Second;

    public static async Task<TransportStreamScan> ReadAsync(string path, CancellationToken ct)
    {
        await using FileStream file = new(path, FileMode.Open, FileAccess.Read, FileShare.Read, 1, FileOptions.SequentialScan);
        var stride = await StrideAsync(file, ct);
        if (stride == 0)
        {
            return new();
        }
        Dictionary<int, long> last = [];
        HashSet<(int Track, int Rate)> rates = [];
        var (hasLongGap, changesClock, stepsBack) = (false, false, false);
        var block = new byte[stride * BlockPackets];
        for (int read; (read = await file.ReadAtLeastAsync(block, block.Length, throwOnEndOfStream: false, ct)) > 0; )
        {
            for (var at = stride - TransportPacket.Length; at + TransportPacket.Length <= read; at += stride)
            {
                if (FrameOf(block.AsSpan(at, TransportPacket.Length)) is not var (track, time, rate))
                {
                    continue;
                }
                if (rate is not null)
                {
                    rates.Add((track, rate.Value));
                }
                if (last.TryGetValue(track, out var before))
                {
                    var step = ((time - before) << 31) >> 31; // the 33-bit times wrap around
                    changesClock =
                        changesClock
                        || step < -Second
                        || (step > MaxKnownGap && !last.Any(other => other.Key != track && other.Value - before > GoneOn));
                    hasLongGap |= step > MaxKnownGap;
                    stepsBack |= step < -MaxStepBack;
                }

                last[track] = time;
            }
        }

        return new(
            hasLongGap && !changesClock,
            rates.CountBy(each => each.Track).Any(track => track.Value > 1),
            !changesClock && !stepsBack
        );
    }

    /// <returns>188, or 192 if each packet has a time before it (Blu-ray, AVCHD), or 0 if the file is neither.</returns>
    private static async Task<int> StrideAsync(FileStream file, CancellationToken ct)
    {
        var first = new byte[3 * 192];
        var read = await file.ReadAtLeastAsync(first, first.Length, throwOnEndOfStream: false, ct);
        file.Position = 0;
        return read < first.Length ? 0
            : first[0] == TransportPacket.Sync && first[TransportPacket.Length] == TransportPacket.Sync ? TransportPacket.Length
            : first[4] == TransportPacket.Sync && first[196] == TransportPacket.Sync ? 192
            : 0;
    }

    /// <returns>The decode time and sample rate of a frame that begins in this packet, or <see langword="null"/> if none does.</returns>
    private static (int Track, long Time, int? Rate)? FrameOf(ReadOnlySpan<byte> bytes)
    {
        if (bytes[0] != TransportPacket.Sync)
        {
            return null;
        }
        TransportPacket packet = new(bytes);
        return
            packet.Starts
            && PesHeader.Read(packet.Payload) is { Decode: { } time } header
            && packet.Payload[3] is 0xBD or 0xFD or (>= 0xC0 and <= 0xEF)
            ? (packet.Id, time, RateOf(packet.Payload[Math.Min(header.Bytes, packet.Payload.Length)..]))
            : null;
    }

    /// <returns>The index of the rate in an ADTS header (ISO/IEC 13818-7, 6.2), or <see langword="null"/> for other frames.</returns>
    private static int? RateOf(ReadOnlySpan<byte> frame) =>
        frame is [0xFF, var second, var third, ..] && (second & 0xF6) == 0xF0 ? (third >> 2) & 0xF : null;
}
