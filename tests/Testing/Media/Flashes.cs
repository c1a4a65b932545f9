using System.Globalization;
using System.Text.RegularExpressions;
using Xunit;

namespace Testing.Media;

/// <summary>Sources that flash and beep at every odd second, which shows whether a player keeps video and audio together.</summary>
public static partial class Flashes
{
    /// <summary>A rate of 30 that falls to 15, to 7.5 and to none for seconds, as in a screen recording.</summary>
    public const string Variable = "variable";

    private const string Uneven =
        ",select='lt(t,2)+between(mod(t,2),0.99,1.21)+between(t,2,4)*not(mod(n,2))+between(t,4,6)*not(mod(n,4))+gt(t,12)'";

    /// <param name="rate">Frames a second, or <see cref="Variable"/>.</param>
    public static Task<string> MakeAsync(string rate, int seconds = 14, string size = "320x180") =>
        Sources.ClipAsync(
            $"flashes-{rate.Replace('/', '-')}",
            "mp4",
            $"color=0x101010:s={size}:r={(rate == Variable ? "30" : rate)}:d={seconds}"
                + ",drawbox=x=0:y=0:w=8:h=8:c=gray:t=fill:enable='mod(n,2)'"
                + $",drawbox=c=white:t=fill:enable='between(mod(t,2),0.999,1.19)'{(rate == Variable ? Uneven : "")}",
            $"aevalsrc='between(mod(t,2),1,1.2)*sin(2*PI*1000*t)/2':s=48000:d={seconds}",
            "-fps_mode passthrough -c:v libx264 -preset veryfast -force_key_frames expr:gte(t,2*n_forced)"
                + " -x264-params scenecut=0:b-adapt=0 -pix_fmt yuv420p -c:a aac"
        );

    /// <summary>Returns when ffmpeg sees each flash and hears each beep, in seconds.</summary>
    public static async Task<(List<double> Flashes, List<double> Beeps)> MeasureAsync(IEnumerable<string> input)
    {
        const string Detect = "-fps_mode passthrough -vf blackdetect=d=0.1:pix_th=0.5 -af silencedetect=d=0.1:n=-20dB -f null -";
        var (_, messages) = await Tool.RunAsync("ffmpeg", ["-nostats", "-copyts", .. input, .. Detect.Split(' ')]);
        var found = End()
            .Matches(messages)
            .ToLookup(end => end.Groups["kind"].Value, end => double.Parse(end.Groups["time"].Value, CultureInfo.InvariantCulture));
        Assert.True(found.Count == 2, messages);
        return ([.. found["black"].SkipLast(1)], [.. found["silence"].SkipLast(1)]); // both end with the file
    }

    [GeneratedRegex(@"(?<kind>black|silence)_end: ?(?<time>[\d.]+)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex End();
}
