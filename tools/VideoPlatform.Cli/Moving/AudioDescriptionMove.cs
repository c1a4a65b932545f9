using System.Net;
using System.Security.Cryptography;
using VideoPlatform.Cli.Folders;

namespace VideoPlatform.Cli.Moving;

/// <summary>Exports and uploads the audio descriptions of one video.</summary>
internal sealed class AudioDescriptionMove(VideoPlatformClient client, Guid videoId)
{
    /// <returns>The sidecar's <see cref="VideoSidecar.AudioDescriptions"/>.</returns>
    public async Task<Dictionary<string, SidecarTrim>?> ExportAsync(string videoPath, CancellationToken ct)
    {
        var usable = await ListUsableAsync(ct);
        foreach (var each in usable)
        {
            var paths = DescribedFile.PathsOf(videoPath, each).ToList();
            if (!File.Exists(paths[0]) || await Sha256Async(paths[0], ct) != each.Sha256)
            {
                await LocalFiles.WriteAsync(paths[0], file => client.DownloadAudioDescriptionAsync(videoId, each.Language, file, ct));
                paths[1..].ForEach(File.Delete); // an earlier export's, in another format
            }
        }

        return usable.Count > 0
            ? usable.ToDictionary(each => each.Language, each => SidecarTrim.Of(each.Start, each.End, each.Cuts))
            : null;
    }

    public async Task AddIfMissingAsync(DescribedFile file, SidecarTrim? madeFor, CancellationToken ct)
    {
        if (!(await ListUsableAsync(ct)).Exists(each => each.Language == file.Language))
        {
            _ = LocalFiles.SizeOf(file.File); // refuses a pipe
            await client.WaitForVideoAsync(videoId, ct);
            await client.PutAudioDescriptionAsync(
                videoId,
                file.Language,
                file.File,
                new TrimEdit(madeFor?.Start, madeFor?.End, madeFor?.Cuts),
                ct
            );
            await client.WaitForAudioDescriptionAsync(videoId, file.Language, ct);
        }
    }

    private static async Task<string> Sha256Async(string path, CancellationToken ct)
    {
        await using var file = File.OpenRead(path);
        return Convert.ToHexStringLower(await SHA256.HashDataAsync(file, ct));
    }

    private async Task<List<AudioDescriptionInfo>> ListUsableAsync(CancellationToken ct)
    {
        try
        {
            var all = await client.ListAudioDescriptionsAsync(videoId, ct);
            return [.. all.Where(each => each is not { Pending: true, Status: "failed" }).DistinctBy(each => each.Language)];
        }
        catch (VideoPlatformException refusal) when (refusal.Status == HttpStatusCode.NotFound)
        {
            return []; // an earlier release
        }
    }
}
