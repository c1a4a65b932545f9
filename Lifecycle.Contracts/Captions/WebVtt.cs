using System.Text;

namespace Lifecycle.Contracts.Captions;

public static class WebVtt
{
    public const string ContentType = "text/vtt; charset=utf-8";

    /// <summary>Writes no X-TIMESTAMP-MAP, which strict parsers reject. Segments begin at 0, the default of RFC 8216, 3.5.</summary>
    public static string Write(IEnumerable<Cue> cues)
    {
        StringBuilder text = new("WEBVTT\n\n");
        foreach (var cue in cues)
        {
            text.Append($"{TimeOf(cue.Start)} --> {TimeOf(cue.End)}{(cue.Settings.Length > 0 ? " " : "")}{cue.Settings}\n{cue.Text}\n\n");
        }

        return text.ToString();
    }

    private static string TimeOf(int time) => $"{time / 3_600_000:D2}:{time / 60_000 % 60:D2}:{time / 1000 % 60:D2}.{time % 1000:D3}";
}
