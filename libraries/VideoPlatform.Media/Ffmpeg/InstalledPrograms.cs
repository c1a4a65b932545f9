using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.RegularExpressions;

namespace VideoPlatform.Media.Ffmpeg;

/// <summary>Finds programs and the files that they need, so that the sandbox can allow these wherever they are installed.</summary>
internal sealed partial class InstalledPrograms(TimeProvider time)
{
    /// <summary>All users can read it, and its packages load each other at run time.</summary>
    private const string NixStore = "/nix/store/";

    private static readonly TimeSpan _listTimeout = TimeSpan.FromSeconds(30);

    private readonly ConcurrentDictionary<string, IReadOnlyList<string>> _files = new(StringComparer.Ordinal);

    /// <summary>Lists the files and folders of a program, with links resolved. The distribution's own programs need none.</summary>
    public async Task<IReadOnlyList<string>> FilesOfAsync(string program, CancellationToken ct)
    {
        if (
            Executables.Find(program) is not { } found
            || Executables.RealPath(found) is not { } real
            || Path.GetDirectoryName(real) is "/usr/bin" or "/bin"
        )
        {
            return [];
        }
        if (!_files.TryGetValue(real, out var files))
        {
            var needed = real.StartsWith(NixStore, StringComparison.Ordinal) ? [NixStore] : await NeededByAsync(real, ct);
            _files[real] = files = [
                real,
                .. needed.Select(path => Executables.RealPath(path)).OfType<string>().Distinct(StringComparer.Ordinal),
            ];
        }
        return files;
    }

    public static bool IsScript(string program)
    {
        using var file = Executables.Find(program) is { } path ? File.OpenRead(path) : Stream.Null;
        return file.ReadByte() == '#' && file.ReadByte() == '!';
    }

    private async Task<IEnumerable<string>> NeededByAsync(string program, CancellationToken ct)
    {
        var folder = Path.GetDirectoryName(program)!;
        if (IsScript(program) || Executables.Find("ldd") is not { } ldd)
        {
            // What it loads is unknown, so it gets the usual folders of its installation.
            return Path.GetFileName(folder) == "bin" ? [folder, $"{folder}/../lib", $"{folder}/../lib64", $"{folder}/../libexec"] : [];
        }

        // Libraries load their neighbours at run time, which ldd does not show. Any folder but "lib" could be a home.
        return (await LibrariesAsync(ldd, program, ct))
            .Select(library => Executables.RealPath(library))
            .OfType<string>()
            .Select(library => Directory.GetParent(library) is { Name: "lib" or "lib64" } parent ? parent.FullName : library)
            .Append($"{folder}/../share/tessdata") // Tesseract's languages
            .Append($"{folder}/../ssl/cacert.pem"); // conda's root certificates
    }

    private async Task<IEnumerable<string>> LibrariesAsync(string ldd, string program, CancellationToken ct)
    {
        ProcessStartInfo start = new(ldd, [program]) { RedirectStandardOutput = true, RedirectStandardError = true };
        start.Environment.Clear(); // as for the program itself: no LD_LIBRARY_PATH
        using var process = Process.Start(start)!;
        ChildProcess child = new(process, messageChars: 0);
        try
        {
            var list = await process.StandardOutput.ReadToEndAsync(ct).WaitAsync(_listTimeout, time, ct);
            return Library.Matches(list).Select(match => match.Groups["path"].Value);
        }
        finally
        {
            await child.KillAsync(_listTimeout, time);
        }
    }

    /// <summary>Matches the paths in "libx.so.1 => /a/libx.so.1 (0x7f00)" and "/b/ld.so => /c/ld.so (0x7f00)".</summary>
    [GeneratedRegex(@"(?<path>/.*?) (?:=>|\(0x)", RegexOptions.NonBacktracking)]
    private static partial Regex Library { get; }
}
