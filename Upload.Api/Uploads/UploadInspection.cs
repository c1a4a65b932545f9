using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;
using VideoPlatform.Management.Videos;
using VideoPlatform.Media;

namespace Upload.Api.Uploads;

/// <summary>
/// Adds duration, size and codec to the answer to an upload (the Transcoding API), before a worker has processed the video. They are
/// omitted if reading the stored source takes longer than <see cref="UploadOptions.LookSeconds"/>.
/// </summary>
internal sealed class UploadInspection(ObjectStore objects, SourceInspector inspector, IOptions<UploadOptions> options) : BackgroundService
{
    /// <summary>Limits the concurrent ffprobe processes, and with them memory.</summary>
    private readonly SemaphoreSlim _places = new(2);

    public override void Dispose()
    {
        _places.Dispose();
        base.Dispose();
    }

    public async Task<VideoBody> AnswerAsync(VideoDetails video, HttpRequest request, CancellationToken ct)
    {
        var body = VideoBody.Accepted(video, request);
        if (body.Duration is not null || video.Bytes is not { } bytes)
        {
            return body;
        }

        using var time = ct.Within(TimeSpan.FromSeconds(options.Value.LookSeconds));
        try
        {
            await _places.WaitAsync(time.Token);
            try
            {
                return body.With(
                    await inspector.InspectAsync(
                        bytes,
                        (from, token) => objects.OpenReadAsync(ObjectKeys.Source(video.Id), from, token),
                        time.Token
                    )
                );
            }
            finally
            {
                _places.Release();
            }
        }
        catch (Exception exception)
            when (!ct.IsCancellationRequested
                && (
                    exception is OperationCanceledException or IOException or System.ComponentModel.Win32Exception
                    || Outages.IsOutage(exception)
                )
            )
        {
            return body; // timeout, outage or no ffprobe: the upload itself has succeeded
        }
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) => inspector.PrepareAsync(stoppingToken);
}
