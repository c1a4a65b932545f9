namespace Testing.Media;

/// <summary>Makes a lecture of 30 s in which little moves: a few pixels, a pointer, a change of slide, a fade and a short film.</summary>
public static class StillLecture
{
    public const int Rate = 15;
    public const int Seconds = 30;

    public const string H264 = "mp4 -c:v libx264 -preset veryfast -crf 18 -g 125 -sc_threshold 0 -c:a aac";
    public const string Vp8 = "webm -c:v libvpx -deadline realtime -cpu-used 8 -b:v 2M -g 50 -c:a libopus";

    /// <summary>Stores only the frames that change, as some screen recorders do.</summary>
    public const string Sparse = "mkv -vf mpdecimate=hi=0:lo=0 -fps_mode passthrough -c:v libx264 -preset veryfast -qp 10 -g 10 -c:a aac";

    /// <summary>Squares of 2 by 2 pixels, some at the edges, and the frames in which they appear. Frame 90 begins a segment.</summary>
    private static readonly (string X, string Y, int Frame)[] _dots =
    [
        ("100", "100", 7),
        ("0", "50", 20),
        ("iw-2", "ih-2", 31),
        ("104", "100", 89),
        ("108", "100", 90),
        ("112", "100", 91),
        ("116", "100", 401),
    ];

    /// <param name="recorder">The extension, and ffmpeg's options.</param>
    public static Task<string> MakeAsync(string recorder, string size = "640x360")
    {
        var dots = _dots.Select(dot => $"drawbox=x={dot.X}:y={dot.Y}:w=2:h=2:c=black:t=fill:enable='gte(n,{dot.Frame})'");
        var graph =
            $"color=white:s={size}:r={Rate}:d={Seconds},format=yuv420p,drawbox=h=30:c=navy:t=fill,{string.Join(',', dots)},"
            + "drawbox=x=20:y=120:w=200:h=3:c=black:t=fill:enable='gte(n,160)',fade=out:st=28:d=2[slides];"
            + $"color=red:s=8x8:r={Rate}[pointer];testsrc2=s={size}:r={Rate}:d={Seconds}[film];"
            + "[slides][pointer]overlay=x='20+60*clip(t-3,0,2)':y=140:shortest=1[talk];[talk][film]overlay=enable='between(t,21,23)'";
        var words = recorder.Split(' ');
        return Sources.MakeAsync("lecture", words[0], [.. Sources.Inputs(graph, Sources.Sine(Seconds)), .. words[1..]]);
    }
}
