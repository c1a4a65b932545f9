using System.Collections.Concurrent;
using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Live.Tracks;

namespace VideoPlatform.Media.Live;

/// <param name="Presentation">In ticks of the video.</param>
internal sealed record FrameCaptions(long Presentation, byte[] Triplets);

/// <summary>
/// Takes a generation's closed captions past the encoder. ffmpeg would lose those of the frames that it drops, and garble those of a frame
/// that has more than one message.
/// </summary>
internal sealed class CaptionQueue(bool isHevc)
{
    /// <summary>More than a minute. An encoder that is so far behind is abandoned.</summary>
    private const int MaxFrames = 4096;

    private readonly ConcurrentQueue<FrameCaptions> _waiting = new();
    private long? _firstPicture;
    private long? _firstSound;

    /// <returns><see langword="null"/> for other codecs than H.264 and HEVC, whose captions are left to ffmpeg.</returns>
    public static CaptionQueue? For(PictureCoding? coding) =>
        coding?.StreamType is PictureCoding.Avc or PictureCoding.Hevc ? new(coding.StreamType == PictureCoding.Hevc) : null;

    /// <summary>Call this for each frame of both tracks, before the encoder gets it.</summary>
    /// <param name="presentation">The time that the encoder gets.</param>
    public void Add(TrackFrame frame, long presentation)
    {
        if (!frame.IsPicture)
        {
            _firstSound ??= presentation;
            return;
        }

        _firstPicture ??= presentation;
        if (!frame.IsAgain && _waiting.Count < MaxFrames && CaptionUnits.Read(frame.Data, isHevc) is { Length: > 0 } triplets)
        {
            _waiting.Enqueue(new(presentation, triplets));
        }
    }

    /// <summary>Removes all captions, and gives them the times of the encoder's output.</summary>
    /// <param name="firstOutput">When the first frame of that output is shown.</param>
    /// <param name="passesThrough">If not, the encoder has filled in frames from the start of the earlier track.</param>
    public IEnumerable<FrameCaptions> Take(long firstOutput, bool passesThrough)
    {
        while (_waiting.TryDequeue(out var next))
        {
            var firstInput = !passesThrough && _firstSound < _firstPicture ? _firstSound : _firstPicture;
            yield return next with
            {
                Presentation = next.Presentation - firstInput.GetValueOrDefault() + firstOutput,
            };
        }
    }
}
