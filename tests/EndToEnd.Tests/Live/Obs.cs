using System.Diagnostics;
using System.Text.Json;

namespace EndToEnd.Tests.Live;

/// <summary>The distribution's OBS Studio on a virtual screen. It loops a clip, with the settings of docs/broadcasting/obs.md.</summary>
internal sealed class Obs : IAsyncDisposable
{
    private readonly DirectoryInfo _home = Directory.CreateTempSubdirectory("videoplatform-obs-");
    private readonly Process _process;
    private readonly Task<string[]> _output;

    /// <param name="script">In Lua.</param>
    public Obs(string pushUrl, string clip, int keyFrameSeconds, string script = "")
    {
        Write("script.lua", script);
        Write(
            "global.ini",
            """
            [General]
            FirstRun=true
            EnableAutoUpdates=false
            [Basic]
            Profile=Test
            ProfileDir=Test
            SceneCollection=Test
            SceneCollectionFile=Test
            [BasicWindow]
            PreviewEnabled=false
            """
        );
        Write(
            "basic/profiles/Test/basic.ini",
            """
            [General]
            Name=Test
            [Output]
            Mode=Advanced
            RetryDelay=2
            [AdvOut]
            Encoder=obs_x264
            [Video]
            BaseCX=640
            BaseCY=360
            OutputCX=640
            OutputCY=360
            FPSCommon=30
            """
        );
        var slash = pushUrl.LastIndexOf('/');
        var service = new { type = "rtmp_custom", settings = new { server = pushUrl[..slash], key = pushUrl[(slash + 1)..] } };
        Write("basic/profiles/Test/service.json", JsonSerializer.Serialize(service));
        Write("basic/profiles/Test/streamEncoder.json", $$"""{"bitrate": 1000, "keyint_sec": {{keyFrameSeconds}}}""");
        Write(
            "basic/scenes/Test.json",
            $$"""
            {"name": "Test", "current_scene": "Scene", "current_program_scene": "Scene", "sources": [
              {"id": "ffmpeg_source", "name": "Clip", "settings": {"local_file": {{JsonSerializer.Serialize(clip)}}, "looping": true} },
              {"id": "scene", "name": "Scene", "settings": {"items": [{"name": "Clip", "visible": true}]} }],
             "modules": {"scripts-tool": [{"path": "{{_home.FullName}}/obs-studio/script.lua", "settings": {} }]} }
            """
        );
        _process = Process.Start(
            new ProcessStartInfo("/usr/bin/xvfb-run", ["-a", "obs", "--startstreaming", "--multi", "--disable-updater"])
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
                Environment =
                {
                    ["HOME"] = _home.FullName,
                    ["TMPDIR"] = _home.FullName,
                    ["XDG_CONFIG_HOME"] = _home.FullName,
                    ["LIBGL_ALWAYS_SOFTWARE"] = "1",
                    ["PATH"] = "/usr/bin:/bin",
                    ["https_proxy"] = "none://", // makes its update of the list of services fail without a connection
                },
            }
        )!;
        _output = Task.WhenAll(_process.StandardOutput.ReadToEndAsync(), _process.StandardError.ReadToEndAsync());
    }

    public async ValueTask DisposeAsync()
    {
        _process.Kill(entireProcessTree: true);
        TestContext.Current.TestOutputHelper?.WriteLine(string.Concat(await _output.WaitAsync(Timely.Within(10), Ct)));
        _process.Dispose();
        _home.Delete(recursive: true);
    }

    private void Write(string name, string text)
    {
        FileInfo file = new(Path.Combine(_home.FullName, "obs-studio", name));
        file.Directory!.Create();
        File.WriteAllText(file.FullName, $"{text}\n");
    }
}
