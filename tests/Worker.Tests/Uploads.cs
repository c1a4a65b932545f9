using System.Security.Cryptography;
using Lifecycle.Contracts;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Uploads;

namespace Worker.Tests;

internal static class Uploads
{
    /// <summary>Stores a source as Upload.Api does.</summary>
    /// <returns>The video, which has a job.</returns>
    public static async Task<Guid> UploadAsync(this TestStore store, string path)
    {
        var (uploads, video) = (store.Get<UploadStore>(), Guid.CreateVersion7());
        await store.Get<ObjectStore>().PutFileAsync(ObjectKeys.Source(video), path, "video/mp4", Ct);
        var token = await uploads.BeginAsync(video, null, null, Path.GetFileName(path), isPartial: false, use: null, Ct);
        await using var file = File.OpenRead(path);
        Assert.Equal(
            TransitionOutcome.Moved,
            await uploads.BytesSentAsync(video, token, file.Length, new(await SHA256.HashDataAsync(file, Ct)), Ct)
        );
        Assert.Equal(TransitionOutcome.Moved, await uploads.VerifiedAsync(video, Ct));
        return video;
    }
}
