namespace Bench.Quality;

/// <param name="Path">The beginning of the clip's video, cut without encoding.</param>
internal sealed record QualityClip(string Name, string Path);

/// <summary>Finds real clips: those of three Debian packages, and the user's. docs/media/encoding.md credits them.</summary>
internal static class QualityClips
{
    /// <summary>Two segments.</summary>
    private const int OwnSeconds = 12;

    private const string Forensics = "usr/share/forensics-samples/original-files";

    private static readonly string[] _extensions = [".mp4", ".mov", ".mkv", ".webm", ".avi"];

    private static readonly (string Name, string Package, string File, int Seconds)[] _packaged =
    [
        ("cup", "opencv-doc", "usr/share/doc/opencv-doc/opencv4/html/cup.mp4.gz", 4),
        ("street", "opencv-doc", "usr/share/doc/opencv-doc/examples/data/vtest.avi", 6),
        ("film", "opencv-doc", "usr/share/doc/opencv-doc/examples/data/Megamind.avi", 3),
        ("bird", "python3-imageio", "usr/lib/python3/dist-packages/imageio/resources/images/cockatoo.mp4", 3),
        ("screen", "forensics-samples-files", $"{Forensics}/movie2/movie-hello.mp4", 3),
        ("phone", "forensics-samples-files", $"{Forensics}/movie1/VID_20191220_170832.mp4", 2),
    ];

    /// <summary>Keeps the packages and their clips between runs.</summary>
    public static string Cache { get; } =
        Directory.CreateDirectory(Environment.GetEnvironmentVariable("QUALITY_CACHE") ?? "artifacts/quality").FullName;

    public static async Task<List<QualityClip>> FindAsync(Session session, CancellationToken ct)
    {
        List<QualityClip> clips = [];
        foreach (var (name, _, _, seconds) in session.Quick ? _packaged[..1] : _packaged)
        {
            clips.Add(await CutAsync(session, name, await FetchAsync(name, ct), seconds, ct));
        }

        var own = Environment.GetEnvironmentVariable("QUALITY_CLIPS") is { } folder ? Directory.GetFiles(Path.GetFullPath(folder)) : [];
        foreach (
            var path in own.Where(each => _extensions.Contains(Path.GetExtension(each), StringComparer.OrdinalIgnoreCase))
                .Order(StringComparer.Ordinal)
        )
        {
            clips.Add(await CutAsync(session, Path.GetFileName(path), path, OwnSeconds, ct));
        }
        return clips;
    }

    /// <summary>Unpacks a clip's package without installing it, which needs no root.</summary>
    public static async Task<string> FetchAsync(string name, CancellationToken ct)
    {
        const string Unpack = """
            set -e -o pipefail
            compgen -G "$1_*.deb" || apt-get download "$1"
            dpkg-deb --fsys-tarfile "$1"_*.deb | tar -xO "./$2" | gzip -dcf > "$3.part"
            mv "$3.part" "$3"
            """;
        var (clip, path) = (_packaged.Single(each => each.Name == name), Path.Combine(Cache, $"{name}.clip"));
        if (!File.Exists(path))
        {
            await Tool.RunAsync(Cache, ["bash", "-c", Unpack, "unpack", clip.Package, clip.File, path], ct);
        }
        return path;
    }

    private static async Task<QualityClip> CutAsync(Session session, string name, string source, int seconds, CancellationToken ct)
    {
        var path = Path.Combine(session.Scratch, $"{name}.mkv");
        var output = $"-map 0:v:0 -t {seconds} -c copy -map_metadata -1 -fflags +bitexact".Split(' ');
        await Tool.RunAsync(session.Scratch, [.. QualityMeter.Ffmpeg, "-fflags", "+genpts", "-i", source, .. output, path], ct);
        return new(name, path);
    }
}
