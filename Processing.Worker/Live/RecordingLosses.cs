namespace Processing.Worker.Live;

/// <summary>Collects what a recording lacks while its parts are put together, as sentences for its owner.</summary>
internal sealed class RecordingLosses
{
    public const string NotKept = "The server ran out of space for it, or stopped before it was stored.";
    public const string CutOff = "A server's failure or a takedown cut the recording off there, so more may be missing.";
    public const string OtherWorker = "Another worker had to take over the input there. Length and time are estimates.";
    public const string NoKeyFrame = "The video had no key frame there.";

    private const int MaxListed = 20;

    private readonly List<(double At, double Seconds, string Reason)> _losses = [];

    /// <summary>The length of the recording so far, in seconds.</summary>
    public double Position { get; set; }

    /// <summary>Notes a loss at the current position. Losses without media between them count as one.</summary>
    public void Add(double seconds, string reason)
    {
        if (seconds <= 0 && reason != CutOff)
        {
            return;
        }

        if (_losses is [.., var last] && last.At >= Position && reason != CutOff)
        {
            _losses[^1] = last with { Seconds = last.Seconds + seconds };
        }
        else
        {
            _losses.Add((Position, seconds, reason));
        }
    }

    public string[] Describe()
    {
        var listed = _losses
            .Take(MaxListed)
            .Select(loss =>
                $"{loss.Seconds:0.0#} s of the broadcast are missing at {TimeSpan.FromSeconds((int)loss.At)} "
                + $"of the untrimmed recording. {loss.Reason}"
            );
        return _losses.Count <= MaxListed
            ? [.. listed]
            : [.. listed, $"Another {_losses.Skip(MaxListed).Sum(loss => loss.Seconds):0.0#} s are missing at later places."];
    }
}
