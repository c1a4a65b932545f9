namespace Bench;

/// <summary>Limits a process and its future children by a control group of their own, as a container's CPU limit does.</summary>
internal sealed class CpuLimit : IDisposable
{
    private const int PeriodMicroseconds = 100_000;
    private const string Members = "cgroup.procs";

    private static readonly bool _isVersion1 = File.Exists("/sys/fs/cgroup/cpu/cpu.cfs_quota_us");
    private static readonly string _root = _isVersion1 ? "/sys/fs/cgroup/cpu" : "/sys/fs/cgroup";

    private readonly string _before;
    private readonly string _group;

    public CpuLimit(int pid, double cores)
    {
        // Each line is ID:CONTROLLERS:PATH. That of version 2 names no controller.
        var groups = File.ReadLines($"/proc/{pid}/cgroup").Select(line => line.Split(':', 3));
        _before = _root + groups.First(fields => fields[1].Split(',').Contains(_isVersion1 ? "cpu" : ""))[2];
        // In version 2, a group that has processes cannot give its children a controller.
        _group = Directory.CreateDirectory(Path.Combine(_isVersion1 ? _before : _root, $"videoplatform-bench-{pid}")).FullName;
        try
        {
            Write(_group, _isVersion1 ? "cpu.cfs_quota_us" : "cpu.max", $"{(int)(cores * PeriodMicroseconds)}");
            Write(_group, Members, $"{pid}");
        }
        catch
        {
            Directory.Delete(_group);
            throw;
        }
    }

    public void Dispose()
    {
        foreach (var pid in File.ReadAllLines(Path.Combine(_group, Members)))
        {
            try
            {
                Write(_before, Members, pid);
            }
            catch (IOException)
            {
                // It has just ended.
            }
        }

        Directory.Delete(_group);
    }

    private static void Write(string group, string file, string value) => File.AppendAllText(Path.Combine(group, file), value);
}
