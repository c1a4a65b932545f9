using VideoPlatform.Media.Live.Flv;

namespace Media.Tests.Live;

/// <summary>An encoder's faults. Times are in seconds of the push, unless named as milliseconds.</summary>
internal sealed record EncoderFaults
{
    /// <summary>When the worker connects. It does not see what was sent before.</summary>
    public double From { get; init; }

    public double SoundFrom { get; init; }

    public double SoundUntil { get; init; } = 99;

    public double PictureUntil { get; init; } = 99;

    public (double At, double Lasts) SoundGap { get; init; } = (99, 0);

    public (double At, double Lasts) PictureGap { get; init; } = (99, 0);

    public (double At, int Milliseconds) Jump { get; init; } = (99, 0);

    /// <summary>The offset of the sound's clock from the picture's, in milliseconds.</summary>
    public int SoundOffset { get; init; }

    /// <summary>One frame in this many is lost.</summary>
    public int LossInterval { get; init; } = int.MaxValue;

    /// <summary>Where the later of the two tracks ends.</summary>
    public double End(double length) =>
        Math.Min(length, Math.Max(LastOf(length, SoundUntil, SoundGap, SoundFrom), LastOf(length, PictureUntil, PictureGap, 0)));

    public FlvTag? Apply(FlvTag tag, int index)
    {
        var at = tag.Milliseconds / 1000.0;
        var isHeader = tag.Body is [_, 0, ..];
        if (
            !isHeader
            && (
                index % LossInterval == LossInterval - 1
                || at < From
                || (tag.Type == FlvTag.Sound && (at < SoundFrom || at > SoundUntil || IsIn(at, SoundGap)))
                || (tag.Type == FlvTag.Picture && (at > PictureUntil || IsIn(at, PictureGap)))
            )
        )
        {
            return null;
        }

        return tag with
        {
            Milliseconds = (uint)(
                tag.Milliseconds + (at >= Jump.At ? Jump.Milliseconds : 0) + (tag.Type == FlvTag.Sound ? SoundOffset : 0)
            ),
        };
    }

    private static bool IsIn(double at, (double At, double Lasts) gap) => at > gap.At && at < gap.At + gap.Lasts;

    private static double LastOf(double length, double until, (double At, double Lasts) gap, double from) =>
        Math.Min(length, until) is var end && from >= end ? 0
        : IsIn(end, gap) ? gap.At
        : end;
}
