using System.Text;
using Lifecycle.Contracts.Captions;
using Lifecycle.Store.Descriptions;

namespace Lifecycle.Store.Transcripts;

/// <summary>Keeps <c>spoken_words</c>, which finds videos, and <c>spoken_passages</c>, which finds phrases and moments (ADR 51).</summary>
internal static class SpokenIndex
{
    /// <summary>Stands in place of a language for the words on slides. No language tag is this long.</summary>
    public const string Slides = "slides";

    /// <summary>The same for their headings alone, which lead to better moments.</summary>
    public const string Headings = "headings";

    /// <summary>Few enough that Postgres keeps a passage uncompressed in its row.</summary>
    private const int PassageWords = 50;

    /// <summary>A passage repeats the end of the previous one, so that a phrase is found across them.</summary>
    private const int RepeatedWords = 8;

    /// <summary>About twenty hours of speech.</summary>
    private const int MaxWords = 200_000;

    /// <summary>A tsvector holds at most 1 MB of different words.</summary>
    private const int MaxVocabularyBytes = 500_000;

    public static Task RemoveAsync(NpgsqlConnection connection, Guid videoId, string language, CancellationToken ct) =>
        connection.ExecuteAsync("delete from spoken_words where video_id = $1 and language = $2", [videoId, language], ct);

    /// <param name="shown">The cues of the served version.</param>
    public static async Task WriteAsync(
        NpgsqlConnection connection,
        Guid videoId,
        string language,
        IEnumerable<Cue> shown,
        CancellationToken ct
    )
    {
        HashSet<string> vocabulary = [];
        var rows = InPassages([.. LinesOf(shown, vocabulary)]).ToList();
        await RemoveAsync(connection, videoId, language, ct);
        await connection.ExecuteAsync(
            """
            with track as (
                insert into spoken_words (video_id, language, owner_id, words)
                select id, $2, owner_id, strip(to_tsvector('simple', $3)) from videos where id = $1)
            insert into spoken_passages (video_id, language, ordinal, words, starts, texts)
            select $1, $2, passage, to_tsvector('simple', string_agg(words, ' ' order by n)),
                array_agg(start order by n), array_agg(text order by n)
            from unnest($4, $5, $6, $7) with ordinality as line (passage, start, text, words, n) group by passage
            """,
            [
                videoId,
                language,
                string.Join(' ', vocabulary),
                rows.Select(row => row.Passage).ToArray(),
                rows.Select(row => row.Line.Start).ToArray(),
                rows.Select(row => row.Line.Text).ToArray(),
                rows.Select(row => string.Join(' ', row.Line.Words)).ToArray(),
            ],
            ct
        );
    }

    private static IEnumerable<Line> LinesOf(IEnumerable<Cue> cues, HashSet<string> vocabulary)
    {
        var (count, bytes) = (0, 0);
        foreach (var cue in cues.TakeWhile(_ => count < MaxWords && bytes < MaxVocabularyBytes))
        {
            var text = cue.ToPlainText();
            string[] words = [.. SearchText.WordsOf(text).Select(word => word.Text)];
            count += words.Length;
            bytes += words.Where(vocabulary.Add).Sum(word => Encoding.UTF8.GetByteCount(word) + 5); // with its position
            if (words.Length > 0)
            {
                yield return new(cue.Start, text, words);
            }
        }
    }

    private static IEnumerable<(int Passage, Line Line)> InPassages(Line[] lines)
    {
        for (var (passage, end) = (0, 0); end < lines.Length; passage++)
        {
            var start = end;
            for (var words = 0; start > 0 && words < RepeatedWords; start--)
            {
                words += lines[start - 1].Words.Length;
            }

            for (var words = 0; end < lines.Length && words < PassageWords; end++)
            {
                words += lines[end].Words.Length;
            }

            foreach (var line in lines[start..end])
            {
                yield return (passage, line);
            }
        }
    }

    private sealed record Line(int Start, string Text, string[] Words);
}
