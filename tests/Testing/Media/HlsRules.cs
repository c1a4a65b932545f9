using System.Globalization;
using System.Text.RegularExpressions;
using Xunit;

namespace Testing.Media;

/// <param name="Source">A section of RFC 8216 or its second edition, or of Apple's "HLS Authoring Specification for Apple Devices".</param>
/// <param name="IsError">True for MUST and SHALL. False for SHOULD, which is only a warning.</param>
/// <param name="Broken">Returns the places where a playlist breaks the rule.</param>
public sealed record HlsRule(string Source, bool IsError, string Text, Func<HlsText, IEnumerable<string>> Broken);

/// <summary>The lines and tags of a playlist, for <see cref="HlsRules"/>.</summary>
public sealed partial record HlsText(string[] Lines)
{
    /// <summary>Tags in order, with the value after the colon.</summary>
    public IReadOnlyList<(string Name, string Value, int Line)> Tags { get; } =
    [
        .. Lines
            .Index()
            .Where(line => line.Item.StartsWith("#EXT", StringComparison.Ordinal))
            .Select(line =>
                (line.Item.Split(':')[0][1..], line.Item.Contains(':') ? line.Item[(line.Item.IndexOf(':') + 1)..] : "", line.Index)
            ),
    ];

    public bool IsMultivariant => Of("EXT-X-STREAM-INF").Any() || Of("EXT-X-MEDIA").Any();

    public bool IsVideoOnDemand => Of("EXT-X-PLAYLIST-TYPE").Contains("VOD");

    public int Version => Of("EXT-X-VERSION").Select(value => int.Parse(value, CultureInfo.InvariantCulture)).FirstOrDefault(1);

    /// <summary>Whether segments can leave it.</summary>
    public bool IsLive => !IsMultivariant && !Of("EXT-X-PLAYLIST-TYPE").Any();

    public IEnumerable<int> Uris => Lines.Index().Where(line => line.Item.Length > 0 && line.Item[0] != '#').Select(line => line.Index);

    public int FirstSegment => Tags.Where(tag => tag.Name == "EXTINF").Select(tag => tag.Line).FirstOrDefault(int.MaxValue);

    public IEnumerable<string> Of(string name) => Tags.Where(tag => tag.Name == name).Select(tag => tag.Value);

    public IEnumerable<(string Text, ILookup<string, string> Attributes)> With(string name) =>
        Of(name).Select(value => (value, Attributes(value)));

    /// <summary>The values keep their quotes.</summary>
    public static ILookup<string, string> Attributes(string list) =>
        Attribute()
            .Matches(list)
            .ToLookup(match => match.Groups["name"].Value, match => match.Groups["value"].Value, StringComparer.Ordinal);

    [GeneratedRegex(
        "(?:^|,)(?<name>[A-Z0-9-]+)=(?<value>\"[^\"\\r\\n]*\"|[^\",\\s]+)(?=,|$)",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1000
    )]
    public static partial Regex Attribute();
}

/// <summary>The rules for playlists. Every playlist that tests publish or play is checked against them.</summary>
public static class HlsRules
{
    private static readonly string[] _attributeLists =
    [
        "EXT-X-MEDIA",
        "EXT-X-STREAM-INF",
        "EXT-X-I-FRAME-STREAM-INF",
        "EXT-X-MAP",
        "EXT-X-PART",
        "EXT-X-PART-INF",
        "EXT-X-SERVER-CONTROL",
        "EXT-X-START",
    ];
    private static readonly string[] _ofSegments =
    [
        "EXTINF",
        "EXT-X-BYTERANGE",
        "EXT-X-DISCONTINUITY",
        "EXT-X-KEY",
        "EXT-X-MAP",
        "EXT-X-PROGRAM-DATE-TIME",
    ];
    private static readonly string[] _ofPlaylists =
    [
        "EXT-X-TARGETDURATION",
        "EXT-X-MEDIA-SEQUENCE",
        "EXT-X-DISCONTINUITY-SEQUENCE",
        "EXT-X-ENDLIST",
        "EXT-X-PLAYLIST-TYPE",
        "EXT-X-I-FRAMES-ONLY",
    ];
    private static readonly string[] _once = [.. _ofPlaylists, "EXTM3U", "EXT-X-VERSION", "EXT-X-INDEPENDENT-SEGMENTS", "EXT-X-START"];

    public static IReadOnlyList<HlsRule> All { get; } =
    [
        new("4.1", true, "begins with #EXTM3U, without a byte order mark", text => text.Lines[0] == "#EXTM3U" ? [] : [text.Lines[0]]),
        new("4.1", true, "no control characters", text => text.Lines.Where(line => line.Any(char.IsControl))),
        new("4.1", true, "no leading or trailing white space, and none in URIs", text =>
            text.Lines.Where(line => line != line.Trim() || (line.Length > 0 && line[0] != '#' && line.Contains(' ')))
        ),
        new("4.1", true, "is a multivariant or a media playlist", text =>
            text.IsMultivariant ? text.Tags.Where(tag => _ofSegments.Concat(_ofPlaylists).Contains(tag.Name)).Select(tag => tag.Name) : []
        ),
        new("4.2", true, "attribute lists are well-formed and contain each name once", text =>
            text.Tags.Where(tag => _attributeLists.Contains(tag.Name))
                .Where(tag =>
                    HlsText.Attribute().Matches(tag.Value).Sum(match => match.Length) != tag.Value.Length
                    || HlsText.Attributes(tag.Value).Any(each => each.Count() > 1)
                )
                .Select(tag => tag.Value)
        ),
        new("4.3", true, "playlist-wide tags occur once", text => _once.Where(name => text.Of(name).Count() > 1)),
        new(
            "4.3.1.2",
            true,
            "the version supports the features in use: 3 for fractions in EXTINF, 5 for an I-frame playlist's map, 6 for others",
            text =>
                !text.IsMultivariant
                && text.Version
                    < (
                        text.Of("EXT-X-MAP").Any()
                            ? text.Of("EXT-X-I-FRAMES-ONLY").Any()
                                ? 5
                                : 6
                            : text.Of("EXTINF").Any(value => value.Contains('.'))
                                ? 3
                                : 1
                    )
                    ? [$"{text.Version}"]
                    : []
        ),
        new("4.3.2.1", true, "each segment has its duration", text =>
            text.IsMultivariant
                ? []
                : text.Uris.Where(line => !Between(text, line).Any(tag => tag.Name == "EXTINF")).Select(line => text.Lines[line])
        ),
        new("4.3.2.5", true, "EXT-X-MAP has a quoted URI", text =>
            text.With("EXT-X-MAP").Where(map => !IsQuoted(map.Attributes["URI"])).Select(map => map.Text)
        ),
        new("4.3.2.6", true, "EXT-X-PROGRAM-DATE-TIME is a date and time with its zone", text =>
            text.Of("EXT-X-PROGRAM-DATE-TIME")
                .Where(value =>
                    !DateTimeOffset.TryParse(value, CultureInfo.InvariantCulture, out _)
                    || !(value.EndsWith('Z') || value[^6] is '+' or '-')
                )
        ),
        new("4.3.3.1", true, "no segment lasts longer, rounded, than EXT-X-TARGETDURATION", text => text.IsMultivariant ? []
            : !text.Of("EXT-X-TARGETDURATION").Any() ? ["there is none"]
            : text.Of("EXTINF")
                .Where(value =>
                    Math.Round(Seconds(value), MidpointRounding.AwayFromZero) > Seconds(text.Of("EXT-X-TARGETDURATION").First())
                )),
        new("4.3.3.2", true, "sequence numbers come before the first segment", text =>
            text.Tags.Where(tag => tag.Name is "EXT-X-MEDIA-SEQUENCE" or "EXT-X-DISCONTINUITY-SEQUENCE" && tag.Line > text.FirstSegment)
                .Select(tag => tag.Name)
        ),
        new("4.3.3.5", true, "a VOD playlist has EXT-X-ENDLIST", text =>
            text.IsVideoOnDemand && !text.Of("EXT-X-ENDLIST").Any() ? ["no EXT-X-ENDLIST"] : []
        ),
        new("4.3.4.1", true, "a rendition has type, group and name", text =>
            text.With("EXT-X-MEDIA")
                .Where(media =>
                    !media.Attributes.Contains("TYPE") || !IsQuoted(media.Attributes["GROUP-ID"]) || !IsQuoted(media.Attributes["NAME"])
                )
                .Select(media => media.Text)
        ),
        new("4.3.4.1", true, "a default rendition is not excluded from automatic selection", text =>
            text.With("EXT-X-MEDIA")
                .Where(media => media.Attributes["DEFAULT"].Contains("YES") && media.Attributes["AUTOSELECT"].Contains("NO"))
                .Select(media => media.Text)
        ),
        new("4.3.4.1", true, "if one rendition of a group has CHANNELS, all have", text =>
            text.With("EXT-X-MEDIA")
                .GroupBy(media => media.Attributes["GROUP-ID"].FirstOrDefault())
                .Where(group =>
                    group.Any(media => media.Attributes.Contains("CHANNELS")) && group.Any(media => !media.Attributes.Contains("CHANNELS"))
                )
                .Select(group => group.Key!)
        ),
        new("4.3.4.1.1", true, "names are unique in their group", text =>
            text.With("EXT-X-MEDIA")
                .GroupBy(media => (media.Attributes["GROUP-ID"].FirstOrDefault(), media.Attributes["NAME"].FirstOrDefault()))
                .Where(group => group.Count() > 1)
                .Select(group => $"{group.Key}")
        ),
        new("4.3.4.1.1", true, "a group has one default at most", text =>
            text.With("EXT-X-MEDIA")
                .Where(media => media.Attributes["DEFAULT"].Contains("YES"))
                .GroupBy(media => media.Attributes["GROUP-ID"].FirstOrDefault())
                .Where(group => group.Count() > 1)
                .Select(group => $"{group.Key}")
        ),
        new("4.3.4.2", true, "a variant has its bandwidth, and a URI on the next line", text =>
            text.Tags.Where(tag => tag.Name == "EXT-X-STREAM-INF")
                .Where(tag =>
                    !HlsText.Attributes(tag.Value)["BANDWIDTH"].Any(value => value.All(char.IsAsciiDigit))
                    || !text.Uris.Contains(tag.Line + 1)
                )
                .Select(tag => tag.Value)
        ),
        new("4.3.4.2", true, "a variant's groups exist", text =>
            text.With("EXT-X-STREAM-INF")
                .SelectMany(variant => variant.Attributes["AUDIO"])
                .Except(text.With("EXT-X-MEDIA").SelectMany(media => media.Attributes["GROUP-ID"]))
        ),
        new("4.3.4.3", true, "an I-frame variant has its bandwidth and address", text =>
            text.With("EXT-X-I-FRAME-STREAM-INF")
                .Where(variant => !variant.Attributes.Contains("BANDWIDTH") || !IsQuoted(variant.Attributes["URI"]))
                .Select(variant => variant.Text)
        ),
        new(
            "4.4.4.9",
            true,
            "a part lasts at most PART-TARGET, and 85 % of it unless it is independent or the last of its segment",
            BadParts
        ),
        new("Apple, 8.17", true, "a live playlist has EXT-X-DISCONTINUITY-SEQUENCE", text =>
            text.IsLive && !text.Of("EXT-X-DISCONTINUITY-SEQUENCE").Any() ? ["it is missing"] : []
        ),
        new("Apple, 8.10", true, "audio and subtitles have a LANGUAGE", text =>
            text.With("EXT-X-MEDIA").Where(media => !IsQuoted(media.Attributes["LANGUAGE"])).Select(media => media.Text)
        ),
        new("Apple, 4.5", true, "subtitles for the deaf and hard of hearing have their CHARACTERISTICS", text =>
            text.Of("EXT-X-MEDIA")
                .Where(media => media.Contains("TYPE=SUBTITLES") && media.Contains("sdh", StringComparison.OrdinalIgnoreCase))
                .Where(media => !media.Contains("transcribes-spoken-dialog") || !media.Contains("describes-music-and-sound"))
        ),
        new("Apple, variants", true, "CODECS, AVERAGE-BANDWIDTH below BANDWIDTH, and for pictures RESOLUTION and FRAME-RATE", text =>
            text.With("EXT-X-STREAM-INF")
                .Where(variant =>
                    !IsQuoted(variant.Attributes["CODECS"])
                    || !(
                        Seconds(variant.Attributes["AVERAGE-BANDWIDTH"].FirstOrDefault(""))
                        <= Seconds(variant.Attributes["BANDWIDTH"].First())
                    )
                    || (
                        variant.Attributes["CODECS"].First().Contains("avc1", StringComparison.Ordinal)
                        && (!variant.Attributes.Contains("RESOLUTION") || !variant.Attributes.Contains("FRAME-RATE"))
                    )
                )
                .Select(variant => variant.Text)
        ),
        new("Apple, video", true, "at most 60 frames a second", text =>
            text.With("EXT-X-STREAM-INF")
                .Where(variant => variant.Attributes["FRAME-RATE"].Any(rate => Seconds(rate) > 60))
                .Select(variant => variant.Text)
        ),
        new("Apple, segments", false, "a target duration of 6 s", text =>
            text.IsVideoOnDemand ? text.Of("EXT-X-TARGETDURATION").Where(value => value != "6") : []
        ),
        new("Apple, playlists", false, "EXT-X-INDEPENDENT-SEGMENTS", text =>
            text.Of("EXT-X-INDEPENDENT-SEGMENTS").Any() || text.Of("EXT-X-I-FRAMES-ONLY").Any() ? [] : ["it is missing"]
        ),
        new("Apple, trick play", false, "I-frame playlists for pictures on demand", text =>
            text.IsMultivariant
            && text.With("EXT-X-STREAM-INF").Any(variant => variant.Attributes.Contains("RESOLUTION"))
            && !text.Of("EXT-X-I-FRAME-STREAM-INF").Any()
                ? ["there is none"]
                : []
        ),
    ];

    private static readonly HashSet<string> _warnings = new(StringComparer.Ordinal);
    private static readonly Lock _writing = new();

    /// <summary>Fails if a playlist breaks a MUST rule.</summary>
    /// <returns>The broken SHOULD rules. A run also lists each once in <c>ASSEMBLY.hls-warnings.txt</c>.</returns>
    public static IReadOnlyList<string> Check(string name, string text)
    {
        HlsText playlist = new(text.TrimEnd('\n').Split('\n'));
        var found = All.SelectMany(rule =>
                rule.Broken(playlist).Select(where => (rule.IsError, Text: $"{rule.Source}: {rule.Text}: {where}"))
            )
            .ToList();
        Assert.True(found.TrueForAll(each => !each.IsError), $"{name}\n{string.Join('\n', found.Select(each => each.Text))}\n\n{text}");
        if (Environment.GetEnvironmentVariable(Repository.ResultsVariable) is { Length: > 0 } results)
        {
            lock (_writing)
            {
                File.AppendAllLines(
                    Path.Combine(results, $"{AppDomain.CurrentDomain.FriendlyName}.hls-warnings.txt"),
                    found.Select(each => each.Text).Where(_warnings.Add)
                );
            }
        }

        return [.. found.Select(each => each.Text)];
    }

    /// <summary>Fails if a subtitle segment breaks Apple's rule 5.3.</summary>
    public static void CheckSubtitles(string text) =>
        Assert.Matches(@"^WEBVTT\nX-TIMESTAMP-MAP=MPEGTS:\d+,LOCAL:\d\d:\d\d:\d\d\.\d{3}\n\n", text);

    /// <summary>The newest part can still become the last of its segment.</summary>
    private static IEnumerable<string> BadParts(HlsText text) =>
        from tag in text.Tags
        where tag.Name == "EXT-X-PART"
        let part = HlsText.Attributes(tag.Value)
        let share = Seconds(part["DURATION"].First())
            / Seconds(text.With("EXT-X-PART-INF").SelectMany(each => each.Attributes["PART-TARGET"]).FirstOrDefault(""))
        let isLast = !text.Tags.Any(next => next.Line == tag.Line + 1 && next.Name == "EXT-X-PART")
        where !(share <= 1 && (share >= 0.85 || isLast || part["INDEPENDENT"].Contains("YES")))
        select tag.Value;

    private static bool IsQuoted(IEnumerable<string> values) => values.FirstOrDefault() is ['"', .., '"'];

    private static double Seconds(string value) =>
        double.TryParse(value.Split(',')[0], CultureInfo.InvariantCulture, out var seconds) ? seconds : double.NaN;

    /// <summary>The tags between the previous URI and this one.</summary>
    private static IEnumerable<(string Name, string Value, int Line)> Between(HlsText text, int uri)
    {
        var before = text.Uris.LastOrDefault(line => line < uri, -1);
        return text.Tags.Where(tag => tag.Line > before && tag.Line < uri);
    }
}
