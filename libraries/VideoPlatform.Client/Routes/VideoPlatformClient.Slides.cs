namespace VideoPlatform.Client;

public sealed partial class VideoPlatformClient
{
    public Task<SlideList> GetSlidesAsync(Guid videoId, CancellationToken ct = default) =>
        SendAsync<SlideList>(new(Get, $"/api/v1/videos/{videoId}/slides"), ct);

    /// <summary>Deletes the file's slides, and has them found again in idle time. For the video's owner and admins.</summary>
    public Task<SlideList> FindSlidesAsync(Guid videoId, CancellationToken ct = default) =>
        SendAsync<SlideList>(new(Post, $"/api/v1/videos/{videoId}/slides"), ct);

    /// <summary>Shows these slides to viewers, and lets searches find their words.</summary>
    public Task<SlideList> ApproveSlidesAsync(Guid videoId, IReadOnlyList<Guid> ids, CancellationToken ct = default) =>
        SendAsync<SlideList>(new(Post, $"/api/v1/videos/{videoId}/slides/approve", new { ids }), ct);

    /// <summary>Replaces the video's chapters by the headings of its approved slides.</summary>
    public Task MakeChaptersOfSlidesAsync(Guid videoId, CancellationToken ct = default) =>
        RunAsync(new(Post, $"/api/v1/videos/{videoId}/slides/chapters"), ct);

    /// <summary>Writes a JPEG.</summary>
    public Task DownloadSlidePictureAsync(Guid videoId, Guid slideId, Stream to, CancellationToken ct = default) =>
        DownloadAsync($"/api/v1/videos/{videoId}/slides/{slideId}/picture", to, null, ct);

    public Task DeleteSlideAsync(Guid videoId, Guid slideId, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/videos/{videoId}/slides/{slideId}"), ct);

    /// <summary>Deletes all slides of a video, and cancels the search for more.</summary>
    public Task DeleteSlidesAsync(Guid videoId, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/videos/{videoId}/slides"), ct);
}
