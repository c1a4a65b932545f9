using Lifecycle.Contracts.Captions;

namespace VideoPlatform.Media.Planning;

/// <summary>Notes a source's text subtitles from what planning has read anyway. Another job extracts them.</summary>
internal static class SubtitlePlanner
{
    private const string Cea608 = "eia_608";

    /// <returns><see langword="null"/> if there are none.</returns>
    public static EmbeddedSubtitles? Plan(SourceReading source, long originTicks, IReadOnlyList<AudioTrackPlan> audio)
    {
        var file = source.Original;
        var tracks = file
            .SubtitleStreams.Where(stream =>
                !source.Header.IsRetimed && stream.CodecName is "subrip" or "ass" or "ssa" or "webvtt" or "mov_text" or "text" or Cea608
            )
            .Take(CaptionTrack.MaxPerVideo - 1)
            .Select(stream => new EmbeddedTrack(
                stream.Index,
                stream.CodecName!,
                LanguageOf(stream.Tags?.GetValueOrDefault("language")),
                TitleOf(stream.Tags?.GetValueOrDefault("title") ?? "", stream.Disposition?.GetValueOrDefault("hearing_impaired") == true)
            ))
            .ToList();
        if (source.Samples?.HasCaptions == true)
        {
            tracks.Add(new(null, Cea608, LanguageOf(audio is [var first, ..] ? first.Language : null), null));
        }

        // A normalized copy begins at 0.
        var origin = source.Normalized is null ? VideoPlan.SecondsOf(originTicks) : file.StartSeconds;
        return tracks.Count > 0 ? new(file.Demuxer, origin, tracks) : null;
    }

    private static string LanguageOf(string? code) => LanguageTags.Normalize(code) ?? LanguageTags.Unknown;

    private static string? TitleOf(string title, bool isSdh)
    {
        title = isSdh && !title.Contains("SDH") ? $"SDH {title}" : title;
        var printable = title.Where(each => !char.IsControl(each) && !char.IsSurrogate(each) && each < '\uFFFE');
        return string.Concat(printable.Take(CaptionTrack.MaxLabelChars / 2)).Trim() is { Length: > 0 } text ? text : null;
    }
}
