using System.IO.Compression;
using System.Net;
using VideoPlatform.Cli.Folders;

namespace VideoPlatform.Cli.Moving;

/// <summary>Writes a video's slides to a ZIP file beside it: <c>slides.json</c>, and a picture for each id in it.</summary>
internal sealed class SlideExport(VideoPlatformClient client, Guid videoId)
{
    public async Task RunAsync(string videoPath, CancellationToken ct)
    {
        var (path, slides) = (Path.ChangeExtension(videoPath, FolderNames.SlidesEnding), await ListAsync(ct));
        if (slides.Count == 0)
        {
            File.Delete(path); // an earlier export's, with slides that were removed since
            return;
        }

        await LocalFiles.WriteAsync(path, async file =>
        {
            await using ZipArchive zip = new(file, ZipArchiveMode.Create, leaveOpen: true);
            await using (var list = await zip.CreateEntry("slides.json").OpenAsync(ct))
            {
                await JsonSerializer.SerializeAsync(list, slides, WireJson.SnakeCase, ct);
            }

            foreach (var slide in slides)
            {
                using MemoryStream picture = new(); // a download can start again, which an entry cannot
                await client.DownloadSlidePictureAsync(videoId, slide.Id, picture, ct);
                await using var entry = await zip.CreateEntry($"{slide.Id}.jpg", CompressionLevel.NoCompression).OpenAsync(ct);
                await entry.WriteAsync(picture.ToArray(), ct);
            }
        });
    }

    private async Task<IReadOnlyList<SlideInfo>> ListAsync(CancellationToken ct)
    {
        try
        {
            return (await client.GetSlidesAsync(videoId, ct)).Slides;
        }
        catch (VideoPlatformException refusal) when (refusal.Status == HttpStatusCode.NotFound)
        {
            return []; // an earlier release
        }
    }
}
