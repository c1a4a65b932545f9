using System.Text.RegularExpressions;
using FFMpegCore;
using Lifecycle.Contracts.Captions;
using Lifecycle.Contracts.Media;

namespace VideoPlatform.Media.Planning;

/// <summary>Plans one rendition for each audio track of the source.</summary>
internal static partial class AudioPlanner
{
    public static IReadOnlyList<AudioTrackPlan> Plan(SourceReading source, long originTicks, MediaSettings settings)
    {
        var tracks = KeptTracks(source.Original.Audio.Where(stream => TimesOf(stream)?.Count > 0), settings.MaxAudioTracks);
        var preferred = Preferred(tracks, settings.MaxAudioTracks);
        var labels = new HashSet<string>();
        return [.. tracks.OrderBy(track => track != preferred).Select(Track)];

        StreamTimes? TimesOf(AudioStream stream) => source.Index.Streams.GetValueOrDefault(source.IndexOf(stream.Index));

        AudioTrackPlan Track(List<AudioStream> streams, int i)
        {
            var read = source.Probe.AudioStreams.First(stream => stream.Index == source.IndexOf(streams[0].Index));
            var channels = streams is [{ Channels: 1 } only] && !source.Widening.Contains(only.Index) ? 1 : 2;
            var language =
                source.Header.Tracks.GetValueOrDefault(streams[0].Index)?.LacksLanguage == true ? null : Tag(streams[0], "language");
            return new(
                read.Index,
                $"audio-{i + 1}",
                LanguageOf(language ?? ""),
                LabelOf(streams[0], language, i + 1, labels),
                streams == preferred,
                channels,
                RateOf(read),
                channels == 1 ? settings.AudioKbps / 2 : settings.AudioKbps,
                VideoPlan.SecondsOf(streams.Min(stream => TimesOf(stream)!.Start) - originTicks),
                VideoPlan.SecondsOf(streams.Max(stream => TimesOf(stream)!.End) - originTicks)
            )
            {
                SourceChannels = read.Channels ?? 0,
                Mix = AudioSources.MixOf(read),
                IsDescription = IsDescription(streams[0]),
                Parts =
                    streams.Count == 1
                        ? null
                        : [.. streams.Select(part => new AudioInput(source.IndexOf(part.Index), AudioSources.SpeakerOf(part)))],
            };
        }
    }

    public static int RateOf(AudioStream stream) => stream.SampleRateHz is 44_100 or 22_050 or 11_025 ? 44_100 : 48_000;

    /// <summary>Applies the limit, in the file's order. Descriptions usually come last in a file, but are not dropped first.</summary>
    public static List<List<AudioStream>> KeptTracks(IEnumerable<AudioStream> streams, int maxTracks)
    {
        var all = AudioSources.Tracks(streams).ToList();
        var preferred = Preferred(all, maxTracks);
        return [.. all.Intersect(all.OrderBy(track => (track != preferred, !IsDescription(track[0]))).Take(maxTracks))];
    }

    private static List<AudioStream>? Preferred(List<List<AudioStream>> tracks, int maxTracks)
    {
        var ordinary = tracks.Where(track => !IsDescription(track[0])).Take(maxTracks).ToList();
        var candidates = ordinary.Count > 0 ? ordinary : tracks;
        return candidates.Find(track => track.Exists(stream => Has(stream, "default"))) ?? candidates.FirstOrDefault();
    }

    private static bool Has(AudioStream stream, string disposition) => stream.Disposition?.GetValueOrDefault(disposition) == true;

    private static bool IsDescription(AudioStream stream) => Has(stream, "visual_impaired") || Has(stream, "descriptions");

    private static string? Tag(AudioStream stream, string name) => stream.Tags?.FirstOrDefault(tag => tag.Key == name).Value;

    private static string LanguageOf(string code)
    {
        if (LanguageTags.FindByCode(code) is { } known)
        {
            return known.Tag;
        }
        return LanguageTag().IsMatch(code) ? code.ToLowerInvariant() : "und";
    }

    /// <summary>
    /// Returns the title, else the language, else a number. Labels are unique, because HLS requires different names in a group.
    /// </summary>
    private static string LabelOf(AudioStream stream, string? language, int number, HashSet<string> taken)
    {
        var title = Unprintable().Replace(Tag(stream, "title") ?? "", "").Replace('"', '\'').Trim();
        var name = title.Length > 0 ? Cut(title, 80) : LanguageTags.FindByCode(language)?.Name;
        var label =
            IsDescription(stream) && !SaysDescription().IsMatch(title) ? AudioRendition.DescribedLabel(name) : name ?? $"Audio {number}";
        var unique = label;
        for (var other = number; !taken.Add(unique); other++) // a title can itself end in such a number
        {
            unique = $"{label} ({other})";
        }
        return unique;
    }

    private static string Cut(string text, int chars) =>
        text.Length <= chars ? text : text[..(char.IsHighSurrogate(text[chars - 1]) ? chars - 1 : chars)];

    [GeneratedRegex("^(?!und$)[A-Za-z]{2,3}(-[A-Za-z0-9]{2,8})*$", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex LanguageTag();

    [GeneratedRegex("des[ck]ri", RegexOptions.IgnoreCase, matchTimeoutMilliseconds: 1000)]
    private static partial Regex SaysDescription();

    /// <summary>Matches unprintable characters, including unpaired surrogates. Pairs are emoji and other letters.</summary>
    [GeneratedRegex(
        @"[\p{Cc}\p{Cf}\p{Co}]|[\uD800-\uDBFF](?![\uDC00-\uDFFF])|(?<![\uD800-\uDBFF])[\uDC00-\uDFFF]",
        RegexOptions.None,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex Unprintable();
}
