using System.ComponentModel;
using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using static VideoPlatform.Portability.Libc;
using static VideoPlatform.Portability.LinuxLibc;

namespace VideoPlatform.Portability;

/// <summary>What a process can access besides the system's programs and libraries, regardless of its user.</summary>
/// <param name="Readable">Files and folders.</param>
/// <param name="Writable">Folders, including everything created in them.</param>
/// <param name="HasNetwork">Whether the process can connect. It can never listen.</param>
public sealed record Confinement(IReadOnlyList<string> Readable, IReadOnlyList<string> Writable, bool HasNetwork);

/// <summary>
/// Restricts access to files, TCP and signals with Linux's landlock(7), which needs no privileges. A thread restricts itself, and every
/// process that it starts inherits the restriction. It cannot be removed.
/// </summary>
[SupportedOSPlatform("linux")]
public static class Landlock
{
    private const int CreateRuleset = 444;
    private const int AddRule = 445;
    private const int RestrictSelf = 446;
    private const int PathBeneath = 1;
    private const int SetNoNewPrivs = 38;
    private const int OpenPathOnly = 0x200000 | 0x80000; // O_PATH, O_CLOEXEC

    private const ulong Execute = 1 << 0;
    private const ulong WriteFile = 1 << 1;
    private const ulong ReadFile = 1 << 2;
    private const ulong ReadFolder = 1 << 3;
    private const ulong Devices = (1 << 6) | (1 << 9) | (1 << 11) | (1 << 15); // make character devices, sockets and block devices; ioctl
    private const ulong Truncate = 1 << 14;

    /// <summary>Rights that a rule for a file can grant. The others are for folders.</summary>
    private const ulong OfFiles = Execute | WriteFile | ReadFile | Truncate;

    private const ulong BindTcp = 1 << 0;
    private const ulong ConnectTcp = 1 << 1;
    private const ulong ScopeSignals = 1 << 1;
    private const ulong ScopeAbstractSockets = 1 << 0;

    /// <summary>
    /// Programs, libraries, and the few files that they read: not all of /etc, where services keep secrets, and no process in /proc.
    /// </summary>
    private static readonly string[] _system =
    [
        "/usr",
        "/bin",
        "/sbin",
        "/lib",
        "/lib64",
        "/etc/ld.so.cache",
        "/etc/ld.so.preload",
        "/etc/alternatives",
        "/etc/fonts",
        "/etc/ssl",
        "/etc/ca-certificates",
        "/etc/resolv.conf",
        "/etc/hosts",
        "/etc/host.conf",
        "/etc/nsswitch.conf",
        "/etc/gai.conf",
        "/etc/passwd",
        "/etc/localtime",
        "/run/systemd/resolve",
        "/sys/devices/system",
        "/sys/fs/cgroup",
        "/proc/sys/kernel",
        "/proc/sys/vm",
        "/proc/meminfo",
        "/proc/cpuinfo",
        "/proc/stat",
        "/dev/urandom",
        "/dev/random",
        "/dev/zero",
    ];

    /// <summary>The kernel's Landlock version, or 0 if it has none.</summary>
    public static int Version { get; } = Syscall(CreateRuleset, 0, 0, 1, 0) is > 0 and var version ? (int)version : 0;

    /// <exception cref="Win32Exception">The kernel refused.</exception>
    public static unsafe void ConfineThread(Confinement confinement)
    {
        // Each version supports more rights. Rights that are not listed are not restricted.
        var files = Version switch
        {
            1 => (1UL << 13) - 1,
            2 => (1UL << 14) - 1,
            3 or 4 => (1UL << 15) - 1,
            _ => (1UL << 16) - 1,
        };
        Span<ulong> ruleset = [files, confinement.HasNetwork ? BindTcp : BindTcp | ConnectTcp, ScopeSignals | ScopeAbstractSockets];
        var size =
            Version switch
            {
                < 4 => 1,
                4 or 5 => 2,
                _ => 3,
            } * sizeof(ulong);
        long rules;
        fixed (ulong* attributes = ruleset)
        {
            rules = Checked(Syscall(CreateRuleset, (nint)attributes, size, 0, 0), "create its rules");
        }
        try
        {
            foreach (var path in _system.Concat(confinement.Readable))
            {
                Allow(rules, path, (Execute | ReadFile | ReadFolder) & files);
            }
            Allow(rules, "/dev/null", (ReadFile | WriteFile) & files);
            foreach (var path in confinement.Writable)
            {
                Allow(rules, path, files & ~(Devices | Execute));
            }
            Checked(Prctl(SetNoNewPrivs, 1, 0, 0, 0), "give up new rights");
            Checked(Syscall(RestrictSelf, (nint)rules, 0, 0, 0), "confine itself");
        }
        finally
        {
            _ = Close((int)rules);
        }
    }

    /// <summary>Allows access to a path, if it exists.</summary>
    private static unsafe void Allow(long rules, string path, ulong access)
    {
        var file = Open(path, OpenPathOnly);
        if (file < 0)
        {
            return;
        }
        try
        {
            // struct landlock_path_beneath_attr is packed: 8 bytes of rights, 4 of the descriptor.
            var rule = stackalloc byte[12];
            *(ulong*)rule = Directory.Exists(path) ? access : access & OfFiles;
            *(int*)(rule + 8) = file;
            Checked(Syscall(AddRule, (nint)rules, PathBeneath, (nint)rule, 0), $"allow {path}");
        }
        finally
        {
            _ = Close(file);
        }
    }

    private static long Checked(long result, string what) =>
        result >= 0
            ? result
            : throw new Win32Exception(
                Marshal.GetLastPInvokeError(),
                $"A process could not {what}: {Marshal.GetLastPInvokeErrorMessage()}"
            );
}
