using System.Diagnostics;

namespace VideoPlatform.Media.Ffmpeg;

/// <summary>
/// The restrictions that this machine allows for ffmpeg, which parses untrusted files. Each wrapper replaces itself with the next, so there
/// is one process to kill. setpriv comes last, because a change of user clears the parent-death signal.
/// </summary>
/// <param name="Limits">Whether prlimit works.</param>
/// <param name="Network">Arguments of unshare that remove network access. Empty if not permitted.</param>
/// <param name="Privileges">Whether setpriv works.</param>
/// <param name="Root">Whether this service is root. ffmpeg then runs as user 65534 if that user can read the source, otherwise as root
/// without capabilities.</param>
internal sealed record FfmpegSandbox(bool Limits, IReadOnlyList<string> Network, bool Privileges, bool Root)
{
    public const int DefaultNiceness = 2;

    private static readonly string _user = $"{SandboxFiles.UserId}";
    private static readonly string[] _wrappers = ["prlimit", "nice", "unshare", "setpriv", "true"];

    public static FfmpegSandbox None { get; } = new(false, [], false, false);

    /// <summary>Whether ffmpeg can access only system files and its own (<see cref="Landlock"/>).</summary>
    public bool ConfinesFiles { get; init; }

    /// <summary>
    /// Whether user 65534 can pass through closed folders (CAP_DAC_READ_SEARCH), to reach an ffmpeg in root's home. Only with Landlock,
    /// which still decides what it reads. That is safer than root without capabilities, who owns the system's files and sockets.
    /// </summary>
    public bool PassesFolders { get; init; }

    /// <summary>The files of the wrappers, if these are not the distribution's.</summary>
    public IReadOnlyList<string> WrapperFiles { get; init; } = [];

    /// <param name="fileBytes">Size limit of each written file.</param>
    /// <param name="dropUser">Whether root switches to user 65534. <see langword="false"/> if that user cannot read the source.</param>
    /// <param name="niceness">The default gives the services priority. Processes that must keep up with real time use 0.</param>
    public IReadOnlyList<string> Wrap(
        IReadOnlyList<string> command,
        long memoryBytes,
        long cpuSeconds,
        long fileBytes,
        bool dropUser,
        int niceness = DefaultNiceness
    )
    {
        var wrapped = new List<string>();
        if (Limits)
        {
            wrapped.AddRange(["prlimit", $"--as={memoryBytes}", $"--cpu={cpuSeconds}", $"--fsize={fileBytes}", "--core=0", "--"]);
        }
        if (Privileges)
        {
            wrapped.AddRange(["nice", "-n", $"{niceness}"]);
        }
        if (Network.Count > 0)
        {
            wrapped.AddRange(["unshare", .. Network, "--"]);
        }
        if (Privileges)
        {
            wrapped.AddRange(["setpriv", "--no-new-privs", "--pdeathsig", "KILL"]);
            if (Root && dropUser)
            {
                wrapped.AddRange(["--reuid", _user, "--regid", _user, "--clear-groups"]);
            }
            if (Root)
            {
                wrapped.AddRange(
                    PassesFolders
                        ? ["--inh-caps=-all,+dac_read_search", "--ambient-caps=+dac_read_search", "--bounding-set=-all,+dac_read_search"]
                        : ["--inh-caps=-all", "--bounding-set=-all"]
                );
            }
            wrapped.Add("--");
        }
        return [.. wrapped, .. command];
    }

    /// <summary>Tests each wrapper once with a program that does nothing.</summary>
    public static async Task<FfmpegSandbox> DetectAsync(ProcessStarter starter, InstalledPrograms installed, CancellationToken ct)
    {
        if (!HostSystem.IsLinux)
        {
            return None;
        }

        var root = Environment.IsPrivilegedProcess;
        var sandbox = None with { Limits = await WorksAsync(None with { Limits = true }, starter, ct) };
        if (await WorksAsync(None with { Privileges = true, Root = root }, starter, ct))
        {
            sandbox = sandbox with { Privileges = true, Root = root };
        }

        // Users other than root can leave the network only with a user namespace. It maps no IDs, which would need /proc, and file
        // permissions still apply to the original user.
        string[] network = root ? ["--net"] : ["--net", "--user"];
        if (await WorksAsync(sandbox with { Network = network }, starter, ct))
        {
            sandbox = sandbox with { Network = network };
        }

        var wrappers = await Task.WhenAll(_wrappers.Select(wrapper => installed.FilesOfAsync(wrapper, ct)));
        var confined = sandbox with { ConfinesFiles = true, WrapperFiles = [.. wrappers.SelectMany(files => files)] };
        if (Landlock.Version == 0 || !await WorksAsync(confined, starter, ct))
        {
            return sandbox;
        }
        var passing = confined with { PassesFolders = true };
        return sandbox.Root && await WorksAsync(passing, starter, ct) ? passing : confined;
    }

    private static async Task<bool> WorksAsync(FfmpegSandbox sandbox, ProcessStarter starter, CancellationToken ct)
    {
        var command = sandbox.Wrap(["true"], memoryBytes: 1L << 30, cpuSeconds: 10, fileBytes: 1 << 20, dropUser: true);
        try
        {
            ProcessStartInfo start = new(command[0], command.Skip(1))
            {
                RedirectStandardError = true,
                RedirectStandardOutput = true,
                UseShellExecute = false,
            };
            using var process = await starter.StartAsync(
                start,
                sandbox.ConfinesFiles ? new Confinement(sandbox.WrapperFiles, [], HasNetwork: false) : null
            );
            await process.WaitForExitAsync(ct);
            return process.ExitCode == 0;
        }
        catch (System.ComponentModel.Win32Exception)
        {
            return false;
        }
    }
}
