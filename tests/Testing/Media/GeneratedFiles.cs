using System.Security.Cryptography;
using System.Text;

namespace Testing.Media;

/// <summary>Keeps what ffmpeg has generated for tests in <c>artifacts/test-media</c>, for other processes and later runs.</summary>
internal static class GeneratedFiles
{
    private const long MaxBytes = 20 << 20;

    private static readonly string _folder = Path.GetFullPath(Path.Combine(AppContext.BaseDirectory, "../../../test-media"));

    private static readonly Lazy<Task<string>> _build = new(() => Tool.CheckedAsync("ffmpeg", "-version"));

    /// <summary>Writes the file. It is cached if the arguments say everything about it, so not if they name another file.</summary>
    public static async Task<string> MakeAsync(string path, IReadOnlyList<string> arguments)
    {
        var recipe = string.Join('\n', [await _build.Value, Path.GetExtension(path), .. arguments]);
        var cached = Path.Combine(_folder, Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(recipe))));
        if (File.Exists(cached))
        {
            File.Copy(cached, path);
            return path;
        }

        await Tool.CheckedAsync("ffmpeg", [.. "-hide_banner -v error -nostdin -y".Split(' '), .. arguments, path]);
        var namesFile = arguments.Any(each => File.Exists(each) || each.Contains(Path.GetTempPath(), StringComparison.Ordinal));
        if (!namesFile && Directory.GetFiles(Path.GetDirectoryName(path)!).Length == 1 && new FileInfo(path).Length <= MaxBytes)
        {
            var partial = Path.Combine(Directory.CreateDirectory(_folder).FullName, $"{Guid.NewGuid():N}.partial");
            File.Copy(path, partial);
            File.Move(partial, cached, overwrite: true);
        }

        return path;
    }
}
