namespace VideoPlatform.Media.Live;

internal enum LoadVerdict
{
    Continue,

    /// <summary>The encoder and its backlog are given up.</summary>
    Abandon,

    /// <summary>A better ladder is tried from the next key frame.</summary>
    Improve,
}

/// <summary>Decides from an encoder's backlog when viewers lose rungs, and when they get them back.</summary>
internal sealed class LoadShedding(bool isLowLatency)
{
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(4);

    /// <summary>A busy machine needs long to start an encoder, and the next one would start no faster.</summary>
    private const int StartChecks = 7;

    private const int MaxCalmChecks = 240;

    /// <summary>Doubles with each attempt, because each costs a discontinuity.</summary>
    private int _calmChecks = 15;
    private int _calm;
    private int _starting;
    private double _before;

    /// <summary>For <see cref="LiveBudget"/>.</summary>
    public int Cutbacks { get; private set; }

    /// <summary>With a longer backlog, the stream is no longer live.</summary>
    private double MaxBacklogSeconds => isLowLatency ? 5 : 8;

    /// <summary>Call it for each encoder.</summary>
    public void Begin() => (_calm, _starting, _before) = (0, 0, double.PositiveInfinity);

    /// <summary>Call it after each <see cref="Interval"/>. An encoder that catches up, or has just had a burst, is left alone.</summary>
    /// <param name="couldPass">Whether the video is encoded only because it was unsteady earlier.</param>
    public LoadVerdict Check(double backlogSeconds, bool hasOutput, bool couldPass)
    {
        var isBehind = backlogSeconds > MaxBacklogSeconds;
        var isLosing = hasOutput ? backlogSeconds >= _before && _before > MaxBacklogSeconds / 2 : ++_starting >= StartChecks;
        (_before, _calm) = (hasOutput ? backlogSeconds : _before, isBehind ? 0 : _calm + 1);
        if (isBehind && isLosing)
        {
            Cutbacks = Math.Min(Cutbacks + 1, LiveBudget.MaxCutbacks);
            return LoadVerdict.Abandon;
        }

        if (_calm < _calmChecks || (Cutbacks == 0 && !couldPass))
        {
            return LoadVerdict.Continue;
        }

        (Cutbacks, _calm, _calmChecks) = (Math.Max(0, Cutbacks - 1), 0, Math.Min(2 * _calmChecks, MaxCalmChecks));
        return LoadVerdict.Improve;
    }
}
