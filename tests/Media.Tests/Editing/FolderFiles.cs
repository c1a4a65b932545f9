using Lifecycle.Contracts.Media;
using VideoPlatform.Media;
using VideoPlatform.Media.Rewriting;

namespace Media.Tests.Editing;

/// <summary>A store whose keys are paths.</summary>
internal sealed class FolderFiles(string folder) : IVersionFiles
{
    public static Task<Published> RewriteAsync(Published old, double start = 0, double? end = null) =>
        RewriteAsync(old, new SourceRange(start, end));

    public static async Task<Published> RewriteAsync(Published old, SourceRange part)
    {
        var folder = Sources.NewFolder("rewritten");
        RewriteOrder order = new(new(old.Catalogue, old.Report), part, 1, "veryfast");
        var (catalogue, report) = await new VersionRewriter(Pipeline.Ffmpeg).RewriteAsync(order, new FolderFiles(folder), folder, null, Ct);
        return new(folder, old.Plan, catalogue, report);
    }

    public async Task<ReadOnlyMemory<byte>> ReadAsync(StoredObject stored, long bytes, CancellationToken ct) =>
        (await File.ReadAllBytesAsync(stored.Key, ct)).AsMemory(0, (int)bytes);

    public Task StoreAsync(MediaFile file, CancellationToken ct) => Task.CompletedTask;

    public StoredObject PlaceOf(MediaFile file) => new(file.PathIn(folder), file.Bytes, file.Sha256, file.ContentType);
}
