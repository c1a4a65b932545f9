using System.Xml;
using System.Xml.Linq;

namespace Streaming.Api.Playlists;

/// <summary>
/// Writes the static MPD of a finished presentation (ISO/IEC 23009-1), served at <c>/stream/{id}/manifest.mpd</c>. Its addresses are
/// relative, and those of the HLS segments. The period begins at media time 0, as captions do, so there is no presentation time offset.
/// </summary>
public static class DashWriter
{
    public const string ContentType = "application/dash+xml";

    private static readonly XNamespace _dash = "urn:mpeg:dash:schema:mpd:2011";

    /// <returns><see langword="null"/> if it is unfinished, or there is no track to choose.</returns>
    public static string? Manifest(Presentation presentation)
    {
        if (presentation is not { Kind: PresentationKind.Finished, Tracks.Count: > 0 })
        {
            return null;
        }

        var seconds = presentation.Tracks.Max(track => ((double)track.Start / track.Timescale) + track.Segments.Sum(each => each.Seconds));
        var sets = AdaptationSets(presentation).Select((content, id) => Element("AdaptationSet", Is("id", id), content));
        var manifest = Element(
            "MPD",
            Is("type", "static"),
            Is("profiles", "urn:mpeg:dash:profile:isoff-live:2011"),
            Is("mediaPresentationDuration", $"PT{seconds:0.###}S"),
            Is("minBufferTime", $"PT{presentation.TargetSeconds}S"),
            Element("Period", Is("id", 0), Is("start", "PT0S"), sets)
        );
        return $"<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n{manifest}\n";
    }

    private static IEnumerable<object[]> AdaptationSets(Presentation presentation)
    {
        var query = presentation.Query;
        // A player switches within a set, which needs one codec and one dynamic range.
        foreach (
            var ladder in presentation
                .Tracks.Where(track => track.Video is not null)
                .GroupBy(track => (track.Codecs.Split('.')[0], track.Video!.Range))
        )
        {
            yield return
            [
                Media("video"),
                Colours(ladder.Key.Range),
                ladder.Select(track => Representation(track, query, Geometry(track.Video!))),
            ];
        }

        foreach (var track in presentation.Tracks)
        {
            if (track.Audio is { } audio)
            {
                var channels = Descriptor(
                    "AudioChannelConfiguration",
                    "urn:mpeg:dash:23003:3:audio_channel_configuration:2011",
                    audio.Channels
                );
                yield return
                [
                    Media("audio"),
                    Choice(audio.Language, audio.Label, audio.IsDefault ? "main" : "alternate", audio.IsDescription),
                    Representation(track, query, channels),
                ];
            }
        }

        foreach (var (track, segment, _) in presentation.Subtitles)
        {
            var file = Element(
                "Representation",
                Is("id", track.PlaylistName),
                Is("bandwidth", 256),
                Element("BaseURL", $"segment/{segment}{query}")
            );
            var choice = Choice(track.Language, track.Label, track.IsSdh ? "caption" : "subtitle");
            yield return [Is("contentType", "text"), Is("mimeType", "text/vtt"), choice, file];
        }
    }

    private static XAttribute[] Media(string kind) =>
        [Is("contentType", kind), Is("mimeType", $"{kind}/mp4"), Is("segmentAlignment", true), Is("startWithSAP", 1)];

    /// <summary>Code points of ISO/IEC 23091-2. They are essential, so a player that does not know HDR skips the set.</summary>
    private static XElement[] Colours(string? range) =>
        range is "PQ" or "HLG"
            ?
            [
                Descriptor("EssentialProperty", "urn:mpeg:mpegB:cicp:ColourPrimaries", 9),
                Descriptor("EssentialProperty", "urn:mpeg:mpegB:cicp:MatrixCoefficients", 9),
                Descriptor("EssentialProperty", "urn:mpeg:mpegB:cicp:TransferCharacteristics", range == "PQ" ? 16 : 18),
            ]
            : [];

    private static XAttribute?[] Geometry(PresentedVideo video) =>
        [
            Is("width", video.Width),
            Is("height", video.Height),
            video.FrameRate is { } rate ? Is("frameRate", double.IsInteger(rate) ? $"{rate}" : $"{rate * 1000:0}/1000") : null,
        ];

    /// <summary>Describes a track for a player's menu. Labels come from files, and can have characters that XML lacks.</summary>
    private static XObject?[] Choice(string language, string label, string role, bool isDescription = false) =>
        [
            Is("lang", language),
            Element("Label", string.Concat(label.EnumerateRunes().Where(rune => !rune.IsBmp || XmlConvert.IsXmlChar((char)rune.Value)))),
            // Players know a description by DVB's purpose or by the role. The schema wants them in this order.
            isDescription ? Descriptor("Accessibility", "urn:tva:metadata:cs:AudioPurposeCS:2007", 1) : null,
            Descriptor("Role", "urn:mpeg:dash:role:2011", role),
            isDescription ? Descriptor("Role", "urn:mpeg:dash:role:2011", "description") : null,
        ];

    private static XElement Representation(PresentedTrack track, string query, object properties)
    {
        var first = track.Segments.First().Id;
        var template = Element(
            "SegmentTemplate",
            Is("timescale", track.Timescale),
            Is("initialization", $"segment/{first with { Index = null }}{query}"),
            Is("media", $"segment/{first}".Replace($"{first.Index:D5}.", "$Number%05d$.") + query),
            Is("startNumber", first.Index!),
            Timeline(track)
        );
        return Element(
            "Representation",
            Is("id", track.Name),
            Is("codecs", track.Codecs),
            Is("bandwidth", track.Peak),
            properties,
            template
        );
    }

    private static XElement Timeline(PresentedTrack track)
    {
        var timeline = Element("SegmentTimeline");
        foreach (var ticks in track.Segments.Select(segment => (long)Math.Round(segment.Seconds * track.Timescale)))
        {
            if (timeline.LastNode is XElement run && (long?)run.Attribute("d") == ticks)
            {
                run.SetAttributeValue("r", ((int?)run.Attribute("r") ?? 0) + 1);
            }
            else
            {
                timeline.Add(Element("S", timeline.HasElements ? null : Is("t", track.Start), Is("d", ticks)));
            }
        }

        return timeline;
    }

    private static XElement Descriptor(string name, string scheme, object value) =>
        Element(name, Is("schemeIdUri", scheme), Is("value", value));

    private static XElement Element(string name, params object?[] content) => new(_dash + name, content);

    private static XAttribute Is(string name, object value) => new(name, value);
}
