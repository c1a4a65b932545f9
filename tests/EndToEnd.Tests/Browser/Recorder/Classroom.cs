using System.Diagnostics;
using EndToEnd.Tests.Browser.Engines;

namespace EndToEnd.Tests.Browser.Recorder;

/// <summary>
/// A virtual display and a virtual microphone, which browsers capture like real ones. A player shows numbered frames in the top left
/// corner, and beeps at every thirtieth. A browser's own fake devices would not be in step with each other.
/// </summary>
internal sealed class Classroom : IAsyncDisposable
{
    public const int FramesPerSecond = 30;

    /// <summary>A frame's number is shown as this many bars, in Gray code: a torn frame is then read as one of its two halves.</summary>
    public const int Bits = 20;

    /// <summary>GStreamer shows each frame by the sound card's clock. ffplay lets the two drift 40 ms apart before it corrects.</summary>
    private const string Play = """
        exec 3< <(exec ffmpeg -v error -nostdin -f lavfi -i "$1" -pix_fmt bgr0 -f rawvideo -)
        exec 4< <(exec ffmpeg -v error -nostdin -f lavfi -i "aevalsrc='0.5*sin(2*PI*1000*t)*lt(mod(t,1),0.1)':s=48000" -f s16le -)
        exec gst-launch-1.0 \
          fdsrc fd=3 ! rawvideoparse format=bgrx width=320 height=$2 framerate=$3/1 ! queue ! ximagesink max-lateness=-1 \
          fdsrc fd=4 ! rawaudioparse sample-rate=48000 num-channels=1 ! pulsesink
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("videoplatform-classroom-");
    private readonly Stack<Process> _processes = [];

    /// <summary>The environment in which a program finds the display and the microphone.</summary>
    public Dictionary<string, string> Variables { get; } = new(StringComparer.Ordinal);

    /// <param name="hasNoise">Adds a strip of noise, so that a recording uses its bit rate.</param>
    public async Task OpenAsync(bool hasNoise = false)
    {
        var socket = Path.Combine(_folder.FullName, "audio.socket");
        var display = Start("Xvfb", "-displayfd", "1", "-nolisten", "tcp", "-screen", "0", "640x360x24");
        Variables["DISPLAY"] = $":{await display.Output.MatchAsync("^[0-9]+$", Timely.Within(10))}";
        Variables["PULSE_SERVER"] = $"unix:{socket}";
        var mixer = Start(
            "pulseaudio",
            "-n",
            "--exit-idle-time=-1",
            "--use-pid-file=no",
            "--load=module-null-sink sink_name=room norewinds=1 rate=48000",
            "--load=module-remap-source master=room.monitor source_name=microphone source_properties=device.description=Microphone",
            $"--load=module-native-protocol-unix socket={socket} auth-anonymous=1"
        );
        await Poll.UntilAsync(() => File.Exists(socket), Timely.Within(10), "PulseAudio");
        var (bars, noise) = (90, hasNoise ? 60 : 0);
        var frames =
            $"color=s={Bits}x2:r={FramesPerSecond},format=gray,geq=lum='255*mod(floor(N/pow(2,X))+floor(N/pow(2,X+1)),2)',"
            + $"scale=320:{bars}:flags=neighbor,setsar=1";
        if (hasNoise)
        {
            frames += $"[bars];color=gray:s=320x{noise}:r={FramesPerSecond},noise=c0s=60:c0f=t+u,format=gray[noise];[bars][noise]vstack";
        }

        var player = Start("bash", "-c", Play, "player", frames, $"{bars + noise}", $"{FramesPerSecond}");
        await player.Output.MatchAsync("^New clock: GstPulseSinkClock$", Timely.Within(20));
        await RealTime.GrantAsync([player.Id, mixer.Id]); // a real room does not stutter when the computer is busy
    }

    public async ValueTask DisposeAsync()
    {
        while (_processes.TryPop(out var process))
        {
            process.Kill();
            await process.WaitForExitAsync();
            process.Dispose();
        }

        _folder.Delete(recursive: true);
    }

    private (int Id, ProcessOutput Output) Start(string program, params string[] arguments)
    {
        ProcessStartInfo start = new(EngineDriver.Find(program), arguments)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment =
            {
                ["HOME"] = _folder.FullName,
                ["XDG_RUNTIME_DIR"] = _folder.FullName,
                ["LC_ALL"] = "C", // the player's output is read
            },
        };
        foreach (var (name, value) in Variables)
        {
            start.Environment[name] = value;
        }

        var process = Process.Start(start)!;
        _processes.Push(process);
        return (process.Id, new(process));
    }
}
