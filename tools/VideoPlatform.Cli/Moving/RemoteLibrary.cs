using Lifecycle.Contracts;
using VideoPlatform.Cli.Folders;

namespace VideoPlatform.Cli.Moving;

/// <summary>A video in a folder, with the fields that it is to have.</summary>
internal sealed record LocalVideo(VideoFiles Files, long Size, VideoSidecar Fields, string? Note)
{
    /// <summary>As the platform will store it.</summary>
    public string Filename { get; } =
        string.Concat((Fields.Filename ?? Files.Path).Split('/', '\\')[^1].Where(each => !char.IsControl(each)).Take(Limits.FileNameChars));

    /// <summary>Whether it gets the platform's default visibility, but unlisted instead of public.</summary>
    public bool IsAtMostUnlisted { get; init; }

    /// <param name="visibility">The platform's default. If that is unknown, only private is certain to be no wider.</param>
    public LocalVideo WithDefault(string? visibility) =>
        IsAtMostUnlisted
            ? this with
            {
                Fields = Fields with { Visibility = visibility == "public" ? "unlisted" : visibility ?? "private" },
            }
            : this;
}

/// <summary>Finds the videos that files have already become. Each video stands for one file (ADR 62).</summary>
internal sealed class RemoteLibrary(VideoPlatformClient client, IEnumerable<Video> videos, IEnumerable<LocalVideo> files)
{
    private const int SampleBytes = 128 << 10;

    private readonly ILookup<(string, long?), Video> _videos = videos.ToLookup(video => (FolderNames.OriginalOf(video), video.Size));
    private readonly HashSet<(string, long, string?)> _titles = [.. files.Select(file => (file.Filename, file.Size, file.Fields.Title))];
    private readonly HashSet<Guid> _taken = [];

    public static async Task<RemoteLibrary> ReadAsync(VideoPlatformClient client, IReadOnlyList<LocalVideo> files, CancellationToken ct)
    {
        var sizes = files.Select(file => (long?)file.Size).ToHashSet();
        var candidates = client.ListVideosAsync(new(Scope: "own"), ct).Where(video => sizes.Contains(video.Size));
        return new(client, sizes.Count == 0 ? [] : await candidates.ToListAsync(ct), files);
    }

    /// <summary>Compares the start, the middle and the end of a file with a video's original.</summary>
    public static async Task<bool> IsOriginalAsync(VideoPlatformClient client, Video video, string path, CancellationToken ct)
    {
        using var file = File.OpenHandle(path);
        var size = RandomAccess.GetLength(file);
        if (size != video.Size)
        {
            return false;
        }

        var sample = new byte[Math.Min(size, SampleBytes)];
        foreach (var offset in new[] { 0, (size - sample.Length) / 2, size - sample.Length }.Distinct())
        {
            var stored = await ReadOriginalAsync(client, video, offset, sample.Length, ct);
            var read = await RandomAccess.ReadAsync(file, sample, offset, ct);
            if (!sample.AsSpan(0, read).SequenceEqual(stored))
            {
                return false;
            }
        }

        return true;
    }

    public static async Task<byte[]> ReadOriginalAsync(
        VideoPlatformClient client,
        Video video,
        long offset,
        int bytes,
        CancellationToken ct
    )
    {
        using var response = await client.SendAsync(
            new(HttpMethod.Get, $"/api/v1/videos/{video.Id}/source")
            {
                Prepare = message => message.Headers.Range = new(offset, offset + bytes - 1),
            },
            ct
        );
        return await response.Content.ReadAsByteArrayAsync(ct);
    }

    public bool TryTake(Video video) => _taken.Add(video.Id);

    /// <summary>Tells copies of one file apart by their titles, and then by their order.</summary>
    public async Task<Video?> TakeAsync(LocalVideo file, CancellationToken ct)
    {
        var candidates =
            from video in _videos[(file.Filename, file.Size)]
            let hasTitle = video.Title == file.Fields.Title
            where !_taken.Contains(video.Id) && (hasTitle || !_titles.Contains((file.Filename, file.Size, video.Title)))
            orderby hasTitle descending, video.Status == "failed", video.CreatedAt
            select video;
        foreach (var video in candidates)
        {
            if (await IsOriginalAsync(client, video, file.Files.Path, ct) && TryTake(video))
            {
                return video;
            }
        }

        return null;
    }
}
