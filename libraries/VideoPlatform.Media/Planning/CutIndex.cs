using FFMpegCore;

namespace VideoPlatform.Media.Planning;

/// <summary>
/// Finds where a source can be cut without encoding, and how many bytes each part has. The source's packets are added in decode order.
/// </summary>
internal sealed class CutIndex(VideoStream video, AudioStream? audio, int segmentBytes)
{
    /// <summary>
    /// Clients assume that all chunks have the same length. No segment may start further than this from its nominal time.
    /// </summary>
    private const long ToleranceTicks = VideoPlan.Timescale;

    /// <summary>Containers that count milliseconds round both ends of a packet.</summary>
    private const long JitterTicks = 3 * VideoPlan.Timescale / 1000;

    /// <summary>
    /// Container overhead (ISO/IEC 14496-12): all four trun fields for a packet, a fragment of two tracks for a key frame, and everything
    /// else in a segment.
    /// </summary>
    private const int PacketOverheadBytes = 16;
    private const int FragmentOverheadBytes = 320;
    private const int SegmentOverheadBytes = 16 << 10;

    /// <summary>
    /// Sound is counted in whole seconds; a second with a cut counts for both segments. A day is longer than any accepted video.
    /// </summary>
    private const int MaxSeconds = 24 * 3600;

    private readonly GopIndex _gops = new();
    private readonly Dictionary<long, long> _audioBytes = [];
    private bool _isUnfit;
    private long? _audioEnd;

    /// <returns>An empty index, or <see langword="null"/> if the picture or the sound must be encoded in any case.</returns>
    public static CutIndex? For(IMediaAnalysis probe, MediaSettings settings)
    {
        var (video, audio) = (probe.Video, probe.Audio.FirstOrDefault());
        return
            settings is { CopiedSegmentBytes: > 0, Joins: false }
            && probe.Demuxer is "mov" or "matroska"
            && video is { CodecName: "h264", PixelFormat: "yuv420p", FieldOrder: "progressive", ClockwiseRotation: 0 }
            && audio is null or { CodecName: "aac", Profile: "LC", Channels: 1 or 2 }
            ? new(video, audio, settings.CopiedSegmentBytes)
            : null;
    }

    /// <param name="fields">The packet's stream_index, pts, duration, size, pos and flags.</param>
    public void Add(int stream, TimeBase timeBase, ReadOnlySpan<string> fields)
    {
        if (_isUnfit || (stream != video.Index && stream != audio?.Index))
        {
            return; // no data is needed for a source that is not copied
        }
        var known = long.TryParse(fields[1], out var pts) & int.TryParse(fields[3], out var size);
        var isDiscarded = fields[5].Contains('D');
        if (!known)
        {
            _isUnfit = true;
        }
        else if (stream == video.Index)
        {
            AddPicture(timeBase.ToTicks(pts), size, fields[5].Contains('K'), isDiscarded);
        }
        else
        {
            AddSound(timeBase.ToTicks(pts), long.TryParse(fields[2], out var duration) ? timeBase.ToTicks(duration) : 0, size, isDiscarded);
        }
    }

    /// <returns>Segments that begin at key frames, or <see langword="null"/> if the source must be encoded.</returns>
    public IReadOnlyList<SegmentPlan>? Segments(MediaPlan plan, FrameTimes frames)
    {
        if (
            _isUnfit
            || plan.Video!.Frames != frames.Count
            || DecodeDelay.OfCopy(plan.Video, _gops) is null
            || plan.Video.Picture
                is not { Interlaced: false, DropRepeated: false, ChangesSize: false, HasStrays: false, Conversion: ColourConversion.None }
            || plan.Video.Picture is not { Crop: null, Orientation: null, Grid: null }
            || _gops.Frames != frames.Count
            || _gops.Keys.Count == 0
            || _gops.Keys[0].Frames != 0
            || frames.Ticks[0] != plan.OriginTicks
            || !IsSoundAligned(plan, frames)
        )
        {
            return null;
        }

        var cuts = _gops.Keys[..1];
        long[] keyTicks = [.. _gops.Keys.Select(key => key.Ticks)];
        foreach (var nominal in SegmentPlanner.Nominals(frames, plan.Settings.SegmentSeconds))
        {
            var nearest = _gops.Keys[SegmentPlanner.Nearest(keyTicks, nominal)];
            if (Math.Abs(nearest.Ticks - nominal) > ToleranceTicks)
            {
                return null;
            }
            cuts.Add(nearest);
        }

        cuts.Add((frames.End, _gops.Frames, _gops.Bytes));
        var segments = cuts.Zip(cuts.Skip(1)).ToList();
        return segments.All(segment =>
            segment.Second.Bytes
                - segment.First.Bytes
                + SoundBytes(segment.First.Ticks, segment.Second.Frames == _gops.Frames ? _audioEnd ?? 0 : segment.Second.Ticks)
                + SegmentOverheadBytes
            <= segmentBytes
        )
            ?
            [
                .. segments.Select(segment => new SegmentPlan(
                    segment.First.Ticks - plan.OriginTicks,
                    frames.CutBefore(segment.First.Frames),
                    segment.Second.Frames - segment.First.Frames
                )),
            ]
            : null;
    }

    /// <summary>Returns the delay of a source that has <see cref="Segments"/>.</summary>
    public int DelayOf(VideoPlan copied) => DecodeDelay.OfCopy(copied, _gops)!.Value;

    private void AddPicture(long ticks, int size, bool isKey, bool isDiscarded)
    {
        _isUnfit |= isDiscarded; // an edit list hides this picture, but a copy would show it
        _gops.Add(ticks, size + PacketOverheadBytes + (isKey ? FragmentOverheadBytes : 0), isKey, !isDiscarded);
    }

    /// <summary>Gaps require encoding, which fills them with silence. Packets discarded at the beginning are encoder priming.</summary>
    private void AddSound(long ticks, long duration, int size, bool isDiscarded)
    {
        _isUnfit |= duration <= 0 || (_audioEnd is { } end && (ticks - end is > JitterTicks or < -JitterTicks || isDiscarded));
        _audioEnd = ticks + duration;
        var second = Math.DivRem(ticks, VideoPlan.Timescale).Quotient;
        _audioBytes[second] = _audioBytes.GetValueOrDefault(second) + size + PacketOverheadBytes;
        _isUnfit |= _audioBytes.Count > MaxSeconds;
    }

    /// <summary>Whether the plan's sound begins and ends with the picture.</summary>
    private bool IsSoundAligned(MediaPlan plan, FrameTimes frames) =>
        audio is null
            ? plan.Audio.Count == 0
            : plan.Audio is [{ Parts: null } track]
                && track.StreamIndex == audio.Index
                && Math.Abs(track.StartSeconds) <= MediaPlanner.PrimingSeconds
                && Math.Abs(track.EndSeconds - VideoPlan.SecondsOf(frames.End - plan.OriginTicks)) <= 1;

    private long SoundBytes(long start, long end)
    {
        var bytes = 0L;
        for (var second = start / VideoPlan.Timescale; second <= end / VideoPlan.Timescale; second++)
        {
            bytes += _audioBytes.GetValueOrDefault(second);
        }
        return bytes;
    }
}
