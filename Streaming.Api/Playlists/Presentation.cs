using Lifecycle.Contracts.Captions;

namespace Streaming.Api.Playlists;

public enum PresentationKind
{
    Finished,

    /// <summary>A video that is still being encoded, or whose encoding has failed. It is played from its beginning.</summary>
    Early,

    /// <summary>The whole length of a video that is still being encoded. Requests for missing segments wait.</summary>
    Seekable,

    /// <summary>A sliding window, played near its end.</summary>
    Live,
}

/// <summary>What a player can play at one moment, independent of the manifest's format.</summary>
/// <param name="TargetSeconds">No segment of any track is longer, when rounded. It never changes (RFC 8216, 6.2.1 and 6.2.4).</param>
/// <param name="HasEnded">Whether no further segment follows.</param>
/// <param name="Tracks">Of each kind, the best or default one first.</param>
public sealed record Presentation(PresentationKind Kind, int TargetSeconds, bool HasEnded, IReadOnlyList<PresentedTrack> Tracks)
{
    /// <summary>Appended to every address: empty, <c>?entitlement=...</c> or <c>?token=...</c>.</summary>
    public string Query { get; init; } = "";

    /// <summary>Precedes the names of media playlists, so that a player stays with its version. Empty for the first version.</summary>
    public string Prefix { get; init; } = "";

    public IReadOnlyList<PresentedSubtitles> Subtitles { get; init; } = [];

    /// <summary>Whether players must ignore the captions within the frames even if there are no subtitles.</summary>
    public bool HidesClosedCaptions { get; init; }

    /// <summary>The rendition that players should start with, if it is not the usual one.</summary>
    public string? FirstVariant { get; init; }

    /// <summary>Whether a broadcast is played from its beginning, even while its last segments are missing.</summary>
    public bool IsReplay { get; init; }

    /// <summary>Whether a version with better renditions follows once it is played.</summary>
    public bool IsArchived { get; init; }

    /// <summary>Set for Low-Latency HLS.</summary>
    public LiveEdge? Edge { get; init; }

    /// <summary>Returns what a viewer's token allows, with the token in every address.</summary>
    public Presentation For(PlaybackGrant grant) =>
        this with
        {
            Query = grant.Query,
            Tracks = [.. Tracks.Where(track => track.Video is not { } video || grant.Allows(video.Width, video.Height))],
        };

    public PresentedTrack? Find(string name) => Tracks.FirstOrDefault(track => track.Name == name);

    public static Presentation Of(Catalogue catalogue)
    {
        var sdr = catalogue.Alternatives is { Count: > 0 } ? "SDR" : null;
        var longest = catalogue.Tracks.SelectMany(track => track.Segments.Select(track.SecondsOf)).Append(1).Max();
        return new(
            catalogue.Extent == Extent.Whole ? PresentationKind.Finished : PresentationKind.Early,
            Math.Max(catalogue.TargetSeconds, (int)Math.Round(longest, MidpointRounding.AwayFromZero)),
            catalogue.Extent != Extent.Growing,
            [.. catalogue.Tracks.Select(Present)]
        )
        {
            Prefix = catalogue.Version > 1 ? $"v{catalogue.Version}-" : "",
            IsArchived = catalogue.IsArchived,
        };

        PresentedTrack Present(Track track) =>
            new(track.Name, track.Codecs, track.PeakBandwidth, track.AverageBandwidth, SegmentsOf(track))
            {
                Video = track is VideoRendition video ? new(video.Width, video.Height, video.FrameRate, video.VideoRange ?? sdr) : null,
                Audio = track is AudioRendition audio
                    ? new(audio.Label, audio.Language, audio.Channels, audio.IsDefault, audio.IsDescription)
                    : null,
                Timescale = track.Timescale,
                PrimingSeconds = track is AudioRendition { Priming: var priming } ? (double)priming / track.Timescale : 0,
                Start = track.Segments is [var first, ..] ? first.Start : 0,
            };

        IEnumerable<PresentedSegment> SegmentsOf(Track track) =>
            from each in track.Segments.Index()
            select new PresentedSegment(
                new(catalogue.Version, track.Name, each.Index),
                track.SecondsOf(each.Item),
                each.Item.KeyFrameBytes
            );
    }
}

/// <param name="Peak">In bit/s, like <paramref name="Average"/>.</param>
/// <param name="Segments">At least one. Computed when they are read, because a request needs those of one track only.</param>
public sealed record PresentedTrack(string Name, string Codecs, long Peak, long Average, IEnumerable<PresentedSegment> Segments)
{
    public PresentedVideo? Video { get; init; }

    public PresentedAudio? Audio { get; init; }

    /// <summary>Ticks per second in its segments. Not known of a live stream.</summary>
    public int Timescale { get; init; }

    /// <summary>The media time of its first segment, in ticks.</summary>
    public long Start { get; init; }

    /// <summary>Silence that its first segment has before <see cref="Start"/>.</summary>
    public double PrimingSeconds { get; init; }

    /// <summary>Whether it only continues for players that have chosen it earlier.</summary>
    public bool IsRetired { get; init; }
}

/// <param name="Segment">The id of its only segment, a WebVTT file.</param>
/// <param name="Seconds">The duration of the video.</param>
public sealed record PresentedSubtitles(CaptionTrack Track, string Segment, double Seconds)
{
    /// <summary>The id of the same file with the header of HLS.</summary>
    public string HlsSegment => Path.ChangeExtension(Segment, "hls.vtt");
}

/// <param name="Range">SDR, PQ or HLG. <see langword="null"/> if the presentation has only SDR in one codec.</param>
public sealed record PresentedVideo(int Width, int Height, double? FrameRate, string? Range = null);

public sealed record PresentedAudio(string Label, string Language, int Channels, bool IsDefault, bool IsDescription = false);

/// <param name="Id">Without its index, it names the initialization segment.</param>
/// <param name="KeyFrameBytes">Bytes up to the end of the first frame, if known.</param>
public readonly record struct PresentedSegment(SegmentId Id, double Seconds, long KeyFrameBytes = 0)
{
    /// <summary>The number of discontinuities before it.</summary>
    public int Period { get; init; }

    public bool FollowsDiscontinuity { get; init; }

    public DateTime? CapturedAt { get; init; }

    /// <summary>Only near the end of a stream with low latency.</summary>
    public IReadOnlyList<PresentedPart>? Parts { get; init; }

    /// <summary>Whether only its first parts exist.</summary>
    public bool IsOpen { get; init; }
}

public sealed record PresentedPart(SegmentId Id, double Seconds, bool IsIndependent);

/// <summary>The newest part of a stream, which is the same in all tracks.</summary>
/// <param name="Sequence">The media sequence number of its segment.</param>
/// <param name="Part">Its index in that segment.</param>
public sealed record LiveEdge(long Sequence, int Part);
