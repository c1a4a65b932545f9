namespace VideoPlatform.Portability;

/// <summary>Says whether so many threads wait for the machine's cores that a process can stall for seconds.</summary>
public static class MachineLoad
{
    private const string Statistics = "/proc/stat";
    private const int BusyThreadsPerCore = 5;

    /// <summary>Counts the host's cores, because in a container the threads are the host's too. Always false without Linux.</summary>
    public static bool IsHigh()
    {
        var lines = File.Exists(Statistics) ? File.ReadAllLines(Statistics) : [];
        var running = Array.Find(lines, line => line.StartsWith("procs_running ", StringComparison.Ordinal))?.Split(' ')[1];
        return int.TryParse(running, out var threads)
            && threads > BusyThreadsPerCore * lines.Count(line => line is ['c', 'p', 'u', not ' ', ..]);
    }
}
