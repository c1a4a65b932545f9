using System.Diagnostics;

namespace Bench;

/// <summary>The scratch files and platforms of one benchmark run. Disposing the session removes them.</summary>
public sealed class Session : IAsyncDisposable
{
    private readonly List<Platform> _platforms = [];

    public Session(bool quick)
    {
        Quick = quick;
        Scratch = Directory.CreateTempSubdirectory("videoplatform-bench-").FullName;
        File.SetUnixFileMode(Scratch, (UnixFileMode)0b111_101_101); // the peer's nginx runs as a different user
    }

    /// <summary>Uses short parameters, to check that the benchmark works. The figures mean little.</summary>
    public bool Quick { get; }

    public string Scratch { get; }

    /// <summary>Counts rounds from 0: at most <paramref name="most"/>, and after the third only for 150 s from the first.</summary>
    public static IEnumerable<int> Rounds(int most)
    {
        var started = Stopwatch.GetTimestamp();
        return Enumerable.Range(0, most).TakeWhile(done => done < 3 || Stopwatch.GetElapsedTime(started) < TimeSpan.FromSeconds(150));
    }

    /// <summary>Reverses the order in every second round, so that no side gains from its place.</summary>
    public static IEnumerable<T> InTurn<T>(int round, IEnumerable<T> sides) => round % 2 == 0 ? sides : sides.Reverse();

    public async Task<Platform> StartAsync(PlatformOptions options, CancellationToken ct)
    {
        var started = Stopwatch.GetTimestamp();
        var platform = await Platform.StartAsync(options, _platforms.Add, ct);
        Print($"platform started in {Stopwatch.GetElapsedTime(started).TotalSeconds:0.0} s");
        return platform;
    }

    /// <summary>Ends a platform early, so that the next measurement has the machine to itself.</summary>
    public async Task EndAsync(Platform platform)
    {
        _platforms.Remove(platform);
        await platform.DisposeAsync();
    }

    public static void Print(string line) => Console.WriteLine(line);

    public async ValueTask DisposeAsync()
    {
        foreach (var platform in _platforms)
        {
            await platform.DisposeAsync();
        }

        _platforms.Clear();
        if (Directory.Exists(Scratch))
        {
            Directory.Delete(Scratch, recursive: true);
        }
    }
}
