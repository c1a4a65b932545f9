using System.Text;

namespace Streaming.Api.Playlists;

/// <summary>
/// Writes the HLS playlists of a presentation (RFC 8216 and the draft of its second edition).
/// <para>
/// All addresses in them are relative, so any replica, gateway or CDN can serve them. They resolve against the playlist's own address,
/// which has no trailing slash: from <c>/stream/{id}/manifest</c>, <c>manifest/720p</c> is <c>/stream/{id}/manifest/720p</c>; from there,
/// <c>../segment/x</c> is <c>/stream/{id}/segment/x</c>.
/// </para>
/// </summary>
public static class HlsWriter
{
    public const string ContentType = "application/vnd.apple.mpegurl";

    /// <summary>EXT-X-MAP outside of I-frame playlists requires version 6 or higher (RFC 8216, 7).</summary>
    private const string Header = "#EXTM3U\n#EXT-X-VERSION:7\n";

    private const string Independent = "#EXT-X-INDEPENDENT-SEGMENTS\n";

    /// <summary>Our player then looks out for the next version. Others ignore it.</summary>
    private const string Archived = "#EXT-X-SESSION-DATA:DATA-ID=\"videoplatform.archived\",VALUE=\"true\"\n";

    /// <summary>Apple's setting for closed captions finds a track by these.</summary>
    private const string SdhCharacteristics =
        "public.accessibility.transcribes-spoken-dialog,public.accessibility.describes-music-and-sound";

    /// <summary>Declared for every broadcast: captions can begin at any time, and players read the multivariant playlist once.</summary>
    private const string LiveCaptions =
        "#EXT-X-MEDIA:TYPE=CLOSED-CAPTIONS,GROUP-ID=\"cc\",NAME=\"Captions\",LANGUAGE=\"und\",AUTOSELECT=YES,INSTREAM-ID=\"CC1\"\n";

    /// <summary>Players start with the first variant. The best one up to this size starts quickly on an ordinary connection.</summary>
    private const int FirstVariantShortSide = 720;

    /// <summary>
    /// Writes the multivariant playlist, served at <c>/stream/{id}/manifest</c>. Of a version that is still being encoded, it lists only
    /// the renditions that have as much as any other.
    /// </summary>
    /// <returns><see langword="null"/> if there is no track to choose.</returns>
    public static string? Multivariant(Presentation presentation)
    {
        var video = presentation.Tracks.Where(track => track is { Video: not null, IsRetired: false }).ToList();
        var audio = presentation.Tracks.Where(track => track is { Audio: not null, IsRetired: false }).ToList();
        var query = presentation.Query;
        if (presentation.Kind == PresentationKind.Early)
        {
            video = [.. video.GroupBy(track => track.Segments.Count()).MaxBy(equal => equal.Key)?.AsEnumerable() ?? []];
            query += query.Length == 0 ? "?early=1" : "&early=1";
        }

        var text = new StringBuilder(Header + Independent + (presentation.IsArchived ? Archived : ""));
        var group = audio.Count > 0 && audio.Count + video.Count > 1 ? ",AUDIO=\"audio\"" : "";
        foreach (var track in group.Length > 0 ? audio : [])
        {
            AppendAudio(text, track.Audio!, $"manifest/{presentation.Prefix}{track.Name}{query}");
        }

        AppendSubtitles(text, presentation);
        var hasSubtitles = presentation.Subtitles.Count > 0;
        group += hasSubtitles ? ",SUBTITLES=\"subtitles\"" : "";
        if (video.Count == 0)
        {
            return audio is [var only, ..] ? $"{text}{Variant(only, [])}{group}\nmanifest/{presentation.Prefix}{only.Name}{query}\n" : null;
        }

        if (presentation.Kind == PresentationKind.Live)
        {
            text.Append(LiveCaptions);
            group += ",CLOSED-CAPTIONS=\"cc\"";
        }

        var first = video.Find(track => track.Name == presentation.FirstVariant)
            ?? video.Find(track => Math.Min(track.Video!.Width, track.Video.Height) <= FirstVariantShortSide)
            ?? video.MinBy(track => track.Video!.Height);
        foreach (var track in video.OrderBy(track => track != first))
        {
            text.Append(Variant(track, audio)).Append(track.Video?.FrameRate is { } rate ? $",FRAME-RATE={rate:0.000}" : "").Append(group);
            // Players would offer the captions within the frames beside the track that was made of them.
            text.Append(hasSubtitles || presentation.HidesClosedCaptions ? ",CLOSED-CAPTIONS=NONE" : "");
            text.Append($"\nmanifest/{presentation.Prefix}{track.Name}{query}\n");
        }

        foreach (var track in WithIFrames(presentation))
        {
            var peak = (long)Math.Ceiling(track.Segments.Max(each => each.KeyFrameBytes * 8 / each.Seconds));
            var average = (long)Math.Ceiling(track.Segments.Sum(each => each.KeyFrameBytes) * 8 / track.Segments.Sum(each => each.Seconds));
            text.Append(Variant(track with { Peak = peak, Average = average }, [], "I-FRAME-STREAM-INF"));
            text.Append($",URI=\"manifest/{presentation.Prefix}{track.Name}{TrackName.IFramesSuffix}{query}\"\n");
        }

        return text.ToString();
    }

    /// <summary>
    /// Writes the playlist at <c>/stream/{id}/manifest/{name}</c>: a track's media playlist, or a video rendition's I-frame playlist if
    /// <c>-iframes</c> follows its name.
    /// </summary>
    /// <returns><see langword="null"/> if there is no such track.</returns>
    public static string? Media(Presentation presentation, string name)
    {
        if (presentation.Subtitles.FirstOrDefault(each => each.Track.PlaylistName == name) is { } subtitles)
        {
            // Subtitles on demand can have their own target duration (RFC 8216, 6.2.4).
            return $"{Header}#EXT-X-TARGETDURATION:{Math.Ceiling(subtitles.Seconds)}\n#EXT-X-MEDIA-SEQUENCE:0\n#EXT-X-PLAYLIST-TYPE:VOD\n"
                + $"#EXTINF:{subtitles.Seconds:0.000000},\n../segment/{subtitles.HlsSegment}{presentation.Query}\n#EXT-X-ENDLIST\n";
        }

        var iFrames = WithIFrames(presentation).FirstOrDefault(video => name == video.Name + TrackName.IFramesSuffix);
        if ((iFrames ?? presentation.Find(name)) is not { } track)
        {
            return null;
        }

        var text = new StringBuilder(Head(presentation, track.Segments.First(), iFrames is not null));
        int? period = null;
        PresentedPart? newest = null;
        foreach (var segment in track.Segments)
        {
            text.Append(segment.FollowsDiscontinuity ? "#EXT-X-DISCONTINUITY\n" : "");
            if (period != segment.Period)
            {
                period = segment.Period;
                text.Append($"#EXT-X-MAP:URI=\"../segment/{segment.Id with { Index = null }}{presentation.Query}\"\n");
                text.Append(segment.CapturedAt is { } at ? $"#EXT-X-PROGRAM-DATE-TIME:{at:yyyy-MM-dd'T'HH:mm:ss.fff'Z'}\n" : "");
            }

            foreach (var part in segment.Parts ?? [])
            {
                text.Append(LowLatencyTags.Part(newest = part, presentation));
            }

            if (segment.IsOpen)
            {
                break;
            }

            // The durations must add up to each segment's decode time, or Shaka Player moves the segment by the difference.
            text.Append($"#EXTINF:{segment.Seconds + (segment.Id.Index == 0 ? track.PrimingSeconds : 0):0.000000},\n");
            text.Append(iFrames is null ? "" : $"#EXT-X-BYTERANGE:{segment.KeyFrameBytes}@0\n");
            text.Append($"../segment/{segment.Id}{presentation.Query}\n");
        }

        return text.Append(presentation.HasEnded ? "#EXT-X-ENDLIST\n" : LowLatencyTags.End(presentation, track, newest)).ToString();
    }

    private static string Head(Presentation presentation, PresentedSegment first, bool iFrames)
    {
        // A discontinuity directly before the first segment is still listed, so it has not left the window.
        var left = first.Period - (first.FollowsDiscontinuity ? 1 : 0);
        var position = $"#EXT-X-TARGETDURATION:{presentation.TargetSeconds}\n#EXT-X-MEDIA-SEQUENCE:{first.Id.Index}\n";
        position += presentation.Kind == PresentationKind.Live ? $"#EXT-X-DISCONTINUITY-SEQUENCE:{left}\n" : "";
        position += presentation.IsReplay ? "#EXT-X-START:TIME-OFFSET=0\n" : "";
        return presentation.Kind switch
        {
            // The shortest hold-back that is allowed.
            PresentationKind.Live => $"{Header}{Independent}{position}#EXT-X-SERVER-CONTROL:HOLD-BACK={3 * presentation.TargetSeconds}.0"
                + (presentation.Edge is null ? "\n" : LowLatencyTags.Control),
            // Without EXT-X-START, players begin a playlist that has no end near its last segment.
            PresentationKind.Early => $"{Header}{position}#EXT-X-PLAYLIST-TYPE:EVENT\n#EXT-X-START:TIME-OFFSET=0\n{Independent}",
            _ => $"{Header}{position}#EXT-X-PLAYLIST-TYPE:VOD\n{(iFrames ? "#EXT-X-I-FRAMES-ONLY\n" : Independent)}",
        };
    }

    private static IEnumerable<PresentedTrack> WithIFrames(Presentation presentation) =>
        presentation.Tracks.Where(track => presentation.Kind == PresentationKind.Finished && track.Video is not null);

    /// <summary>The rates include the audio: RFC 8216 requires the largest sum of peak rates of any playable combination.</summary>
    private static string Variant(PresentedTrack track, List<PresentedTrack> audio, string tag = "STREAM-INF") =>
        $"#EXT-X-{tag}:BANDWIDTH={track.Peak + audio.Select(each => each.Peak).DefaultIfEmpty().Max()}"
        + $",AVERAGE-BANDWIDTH={track.Average + audio.Select(each => each.Average).DefaultIfEmpty().Max()}"
        + $",CODECS=\"{string.Join(',', audio.Prepend(track).Select(each => each.Codecs).Distinct())}\""
        + (track.Video is { } video ? $",RESOLUTION={video.Width}x{video.Height}" : "")
        + (track.Video?.Range is { } range ? $",VIDEO-RANGE={range}" : "");

    private static void AppendAudio(StringBuilder text, PresentedAudio audio, string address)
    {
        text.Append($"#EXT-X-MEDIA:TYPE=AUDIO,GROUP-ID=\"audio\",NAME=\"{Quotable(audio.Label)}\"");
        text.Append($",LANGUAGE=\"{Quotable(audio.Language)}\"");
        text.Append(audio.IsDescription ? ",CHARACTERISTICS=\"public.accessibility.describes-video\"" : "");
        text.Append($",DEFAULT={(audio.IsDefault ? "YES" : "NO")},AUTOSELECT=YES,CHANNELS=\"{audio.Channels}\",URI=\"{address}\"\n");
    }

    private static void AppendSubtitles(StringBuilder text, Presentation presentation)
    {
        HashSet<string> names = [];
        foreach (var (track, _, _) in presentation.Subtitles)
        {
            var name = Quotable(track.Label).Replace("{$", "{ $"); // would refer to a variable
            while (!names.Add(name))
            {
                name = $"{name} ({track.Language})";
            }

            text.Append($"#EXT-X-MEDIA:TYPE=SUBTITLES,GROUP-ID=\"subtitles\",NAME=\"{name}\",LANGUAGE=\"{track.Language}\"");
            text.Append(track.IsSdh ? $",CHARACTERISTICS=\"{SdhCharacteristics}\"" : "");
            text.Append($",DEFAULT=NO,AUTOSELECT=YES,URI=\"manifest/{presentation.Prefix}{track.PlaylistName}{presentation.Query}\"\n");
        }
    }

    /// <summary>Replaces quotes and line breaks, which quoted strings cannot contain.</summary>
    private static string Quotable(string text) => text.Replace('"', '\'').Replace('\r', ' ').Replace('\n', ' ');
}
