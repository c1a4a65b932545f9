using System.Globalization;

namespace Bench;

/// <summary>CPU time in seconds.</summary>
public sealed record Cpu(double Own, double Children)
{
    public double Total => Own + Children;

    public static Cpu operator +(Cpu left, Cpu right) => new(left.Own + right.Own, left.Children + right.Children);

    public static Cpu operator -(Cpu left, Cpu right) => new(left.Own - right.Own, left.Children - right.Children);
}

/// <summary>Reads a process's CPU time and memory from /proc.</summary>
public static class ProcessTimes
{
    private const double TicksPerSecond = 100; // USER_HZ, the same on every Linux

    /// <summary>CPU seconds of the process, and of all children that it has waited for.</summary>
    public static Cpu CpuSeconds(int pid)
    {
        var fields = StatOf(pid); // utime, stime, cutime and cstime are fields 14 to 17 of the line
        return new(Seconds(fields[11..13]), Seconds(fields[13..15]));
    }

    /// <summary>CPU seconds of the process and all its descendants, running or ended.</summary>
    public static double TreeSeconds(int root)
    {
        List<(int Pid, string Parent, double Seconds)> all = [];
        foreach (var folder in Directory.EnumerateDirectories("/proc"))
        {
            try
            {
                if (int.TryParse(Path.GetFileName(folder), CultureInfo.InvariantCulture, out var pid) && StatOf(pid) is var fields)
                {
                    all.Add((pid, fields[1], Seconds(fields[11..15])));
                }
            }
            catch (IOException)
            {
                // It has just ended.
            }
        }

        return Sum(root);

        double Sum(int pid) =>
            all.Sum(each =>
                each.Pid == pid ? each.Seconds
                : each.Parent == $"{pid}" ? Sum(each.Pid)
                : 0
            );
    }

    /// <summary>Waits until the whole machine uses less than a quarter of a core for 0.4 s, or for 20 s.</summary>
    /// <returns>Whether it did.</returns>
    public static async Task<bool> WaitUntilQuietAsync(CancellationToken ct)
    {
        var period = TimeSpan.FromSeconds(0.4);
        for (var i = 0; i < 50; i++)
        {
            var before = MachineSeconds();
            await Task.Delay(period, TimeProvider.System, ct);
            if (MachineSeconds() - before < period.TotalSeconds / 4)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>CPU seconds of the whole machine. The first line of the file is "cpu USER NICE SYSTEM ...".</summary>
    public static double MachineSeconds() =>
        Seconds(File.ReadLines("/proc/stat").First().Split(' ', StringSplitOptions.RemoveEmptyEntries)[1..4]);

    /// <summary>Reads a line of /proc/PID/FILE in bytes: VmRSS is the current memory, VmHWM the maximum so far.</summary>
    public static long Bytes(int pid, string line, string file = "status") =>
        1024
        * long.Parse(
            File.ReadLines($"/proc/{pid}/{file}")
                .First(each => each.StartsWith(line + ":", StringComparison.Ordinal))
                .Split((char[])[' ', '\t'], StringSplitOptions.RemoveEmptyEntries)[1],
            CultureInfo.InvariantCulture
        );

    /// <summary>Returns the fields after the name, which can contain anything.</summary>
    private static string[] StatOf(int pid)
    {
        var stat = File.ReadAllText($"/proc/{pid}/stat");
        return stat[(stat.LastIndexOf(')') + 2)..].Split(' ');
    }

    private static double Seconds(string[] ticks) => ticks.Sum(each => double.Parse(each, CultureInfo.InvariantCulture)) / TicksPerSecond;
}
