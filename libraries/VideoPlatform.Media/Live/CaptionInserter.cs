using VideoPlatform.Media.Boxes;

namespace VideoPlatform.Media.Live;

/// <summary>Gives each frame of a rendition the captions that were sent for the time in which it is shown.</summary>
internal sealed class CaptionInserter(bool isCopied)
{
    private const int MaxWaiting = 8192;

    private readonly List<FrameCaptions> _waiting = [];

    public void Add(FrameCaptions captions)
    {
        if (_waiting.Count < MaxWaiting)
        {
            _waiting.Insert(_waiting.FindLastIndex(each => each.Presentation <= captions.Presentation) + 1, captions);
        }
    }

    /// <summary>Changes the first frames of a list in decode order.</summary>
    public void Insert(List<Sample> frames, int count)
    {
        for (var i = 0; i < count && _waiting.Count > 0; i++)
        {
            // Only copied video has B-frames, and it has all frames. What is older than its decode time has missed its own.
            var (frame, end) = (frames[i], i + 1 < frames.Count ? frames[i + 1].Presentation : long.MaxValue);
            Predicate<FrameCaptions> isDue = isCopied
                ? each => each.Presentation == frame.Presentation || each.Presentation < frame.Decode
                : each => each.Presentation < end;
            if (_waiting.FindAll(isDue) is { Count: > 0 } due)
            {
                byte[] data = [.. CaptionUnits.Write(due.SelectMany(each => each.Triplets)), .. frame.Data.Span];
                frames[i] = frame with { Data = data };
                _waiting.RemoveAll(isDue);
            }
        }
    }
}
