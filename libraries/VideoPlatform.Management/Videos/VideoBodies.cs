using System.Text.Json.Nodes;
using Lifecycle.Contracts.Media;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Moderation;
using VideoPlatform.Media;

namespace VideoPlatform.Management.Videos;

/// <summary>A video. Duration, picture size, codec and bit rate are present once the file has been analyzed.</summary>
/// <param name="Duration">Seconds.</param>
/// <param name="Bitrate">Average bit rate of the source file in bit/s.</param>
/// <param name="Status">pending, processing, ready or failed; deleted in the list of deleted videos.</param>
/// <param name="Edge">The copy on the chunk store's nodes: none, placing, ready or failed.</param>
public sealed record VideoBody(
    Guid Id,
    string? Filename,
    long? Size,
    double? Duration,
    int? Width,
    int? Height,
    string? Codec,
    long? Bitrate,
    string Status,
    string? Category,
    string? Reason,
    DateTimeOffset CreatedAt,
    DateTimeOffset UpdatedAt,
    string? Edge
)
{
    private static readonly MediaWarning[] _withheld =
    [
        new(
            "flight_data_withheld",
            "A text track looks like flight data, which can reveal where the video was filmed. "
                + "Viewers do not get it unless you publish it under Captions."
        ),
    ];

    /// <summary>The name of the uploaded file until the owner sets a title.</summary>
    public required string Title { get; init; }

    public required string Description { get; init; }

    public required IReadOnlyList<string> Tags { get; init; }

    /// <summary>A BCP 47 tag, such as pt-BR.</summary>
    public string? Language { get; init; }

    /// <summary>The owner's own data, which the platform only stores.</summary>
    public required JsonObject Metadata { get; init; }

    /// <summary>public (listed for everyone), unlisted (for everyone who has the address), internal (for accounts) or private.</summary>
    public required string Visibility { get; init; }

    /// <summary>Whether those who can watch the video can download it as an MP4.</summary>
    public bool AllowDownload { get; init; }

    /// <summary>When the video first appeared, if that was elsewhere.</summary>
    public DateTimeOffset? OriginalDate { get; init; }

    public DateTimeOffset? ReadyAt { get; init; }

    /// <summary>The version that new viewers get, if it is not the first.</summary>
    public int? Version { get; init; }

    /// <summary>Whether the owner has chosen the poster. Absent if not.</summary>
    public bool? CustomPoster { get; init; }

    /// <summary>Present once the video is ready.</summary>
    public IReadOnlyList<RenditionSummary>? Renditions { get; init; }

    /// <summary>What viewers do not get of the uploaded file. Empty until the video is ready.</summary>
    public IReadOnlyList<MediaWarning> Warnings { get; init; } = [];

    public required PlaybackAddresses Playback { get; init; }

    /// <summary>The address of a playlist that plays before the video is ready. Present while there is one.</summary>
    public string? Playable { get; init; }

    /// <summary>The address of a playlist of the whole length, from the plan until the video is ready.</summary>
    public string? Seekable { get; init; }

    /// <summary>The address of a picture, once the video is ready.</summary>
    public string? Poster { get; init; }

    /// <summary>The address of a WebVTT file with preview pictures, once the video is ready.</summary>
    public string? Storyboard { get; init; }

    /// <summary>The files that transcode jobs made.</summary>
    public required IReadOnlyList<DownloadBody> Downloads { get; init; }

    /// <summary>
    /// Only in the results of a search: plain text that matches, with U+0002 before and U+0003 after each word that was found.
    /// </summary>
    public string? Highlight { get; init; }

    /// <summary>Of the last two years. Only in a list with `views=true`.</summary>
    public long? Views { get; init; }

    /// <summary>True if a grant or a share link opens it, also through a playlist or channel. Only in a list with `views=true`.</summary>
    public bool? IsShared { get; init; }

    /// <summary>Only in the scopes `shared` and `findable`, if the owner has a display name.</summary>
    public Author? Author { get; init; }

    /// <summary>Present once the video is ready, if it has any.</summary>
    public IReadOnlyList<CaptionLink>? Captions { get; init; }

    /// <summary>Timed texts that say what the video shows, for a player to speak. Present like `captions`.</summary>
    public IReadOnlyList<CaptionLink>? Descriptions { get; init; }

    /// <summary>Only in the results of a search, if its words are spoken in the video.</summary>
    public IReadOnlyList<MomentBody>? Moments { get; init; }

    /// <summary>False in a list for the public video of another account, which has only public fields. Otherwise absent.</summary>
    public bool? Owned { get; init; }

    /// <summary>viewer or editor, if it is shared with the caller. Absent for the owner and for admins.</summary>
    public string? Role { get; init; }

    /// <summary>Only of a deleted video.</summary>
    public DateTimeOffset? DeletedAt { get; init; }

    /// <summary>Only of a video that an admin has taken down or deleted.</summary>
    public Takedown? Takedown { get; init; }

    /// <summary>True for a recording that the members of its channel and playlists cannot watch yet. Otherwise absent.</summary>
    public bool? IsUnpublished { get; init; }

    /// <summary>True while it has only its smallest rendition. Otherwise absent.</summary>
    public bool? IsArchived { get; init; }

    /// <summary>True if its owner has exempted it from the retention rules. Otherwise absent.</summary>
    public bool? IsKept { get; init; }

    /// <summary>Only in an admin's list.</summary>
    public AccountName? Owner { get; init; }

    /// <summary>
    /// The answer to an upload. It is always pending, even if a worker has started, so that a repeated request gets the same.
    /// </summary>
    public static VideoBody Accepted(VideoDetails video, HttpRequest request) =>
        Of(video with { Served = null, Files = [], IsPlayable = false, IsSeekable = false }, request) with
        {
            Status = VideoLifecycle.StatusOf(VideoState.Uploaded),
            Category = null,
            Reason = null,
            Edge = null,
        };

    /// <param name="request">The addresses begin with the origin that it was sent to.</param>
    /// <param name="query">Appended to the addresses for playback: empty, or <c>?token=...</c>.</param>
    public static VideoBody Of(VideoDetails video, HttpRequest request, string query = "")
    {
        var addresses = VideoAddresses.Of(video, request, query);
        var source = video.Media is { } media ? JsonSerializer.Deserialize(media, VideoJson.Default.SourceFacts) : null;
        return new VideoBody(
            video.Id,
            video.FileName,
            video.Bytes,
            null,
            null,
            null,
            null,
            null,
            VideoLifecycle.StatusOf(video.State),
            video.FailureCategory,
            video.FailureReason,
            video.CreatedAt,
            video.UpdatedAt,
            video.Edge.ToString().ToLowerInvariant()
        )
        {
            Title = video.Title,
            Description = video.Fields.Description,
            Tags = video.Fields.Tags,
            Language = video.Fields.Language,
            Metadata = JsonNode.Parse(video.Fields.Metadata)!.AsObject(),
            Visibility = video.Fields.Visibility.Name(),
            AllowDownload = video.Fields.AllowsDownload,
            OriginalDate = video.Fields.OriginalDate,
            ReadyAt = video.Served?.ReadyAt,
            Version = video is { Served: not null, Version: > 1 } ? video.Version : null,
            CustomPoster = video.Poster is null ? null : true,
            Renditions = video.Served?.Renditions,
            Warnings =
            [
                .. video.RecordingLosses.Select(loss => new MediaWarning("recording_incomplete", loss)),
                .. video.Served is null ? [] : source?.Warnings ?? [],
                .. video.HasWithheldCaptions ? _withheld : [],
            ],
            Playback = addresses.Playback,
            Playable = video.IsPlayable ? VideoAddresses.Early(video.Id, request, query) : null,
            Seekable = video.IsSeekable ? VideoAddresses.Seekable(video.Id, request, query) : null,
            Poster = addresses.Poster,
            Storyboard = addresses.Storyboard,
            Captions = CaptionLink.AllOf(video.Captions, video, addresses.Playback.Hls, query),
            Descriptions = CaptionLink.AllOf(video.Descriptions, video, addresses.Playback.Hls, query),
            Downloads = [.. video.Files.Select(file => DownloadBody.Of(file, request))],
            DeletedAt = video.State == VideoState.Deleted ? video.UpdatedAt : null,
            Takedown = video.Takedown,
            IsUnpublished = video.IsUnpublished ? true : null,
            IsArchived = video.IsArchived ? true : null,
            IsKept = video.IsKept ? true : null,
        }.With(source);
    }

    /// <summary>Adds what was read from the source, if anything.</summary>
    public VideoBody With(SourceFacts? source) =>
        source is null
            ? this
            : this with
            {
                Duration = source.DurationSeconds,
                Width = source.Width,
                Height = source.Height,
                Codec = source.VideoCodec,
                Bitrate =
                    source.DurationSeconds > 0 && Size is { } bytes
                        ? (long)(bytes * 8 / (source.UntrimmedSeconds ?? source.DurationSeconds))
                        : null,
            };
}

/// <param name="Next">The value of `after` for the next page; absent on the last page.</param>
public sealed record VideosBody(IReadOnlyList<VideoBody> Videos, string? Next)
{
    /// <summary>The number of videos on all pages. Above 1,000 it is an estimate.</summary>
    public long? Total { get; init; }
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(VideoBody))]
[JsonSerializable(typeof(VideosBody))]
[JsonSerializable(typeof(SourceFacts))]
[JsonSerializable(typeof(VideoChangeRequest))]
[JsonSerializable(typeof(VideoHistoryBody))]
[JsonSerializable(typeof(PublicVideoBody))]
[JsonSerializable(typeof(PublicVideosBody))]
public sealed partial class VideoJson : JsonSerializerContext;
