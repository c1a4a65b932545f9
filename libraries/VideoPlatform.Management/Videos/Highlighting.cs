using System.Text;
using Lifecycle.Store.Descriptions;

namespace VideoPlatform.Management.Videos;

/// <summary>Shows why a search has found a video.</summary>
internal static class Highlighting
{
    /// <summary>These cannot occur in the text, and mean nothing in HTML.</summary>
    private const char Begin = '\u0002',
        End = '\u0003';

    /// <summary>Words of an excerpt, and how many of them precede the first match.</summary>
    private const int MaxWords = 30,
        WordsBefore = 6;

    /// <returns>
    /// The title, or an excerpt of the description, or the tags: the first of them that contains one of the words. Null if none does.
    /// </returns>
    public static string? Of(VideoDetails video, SearchQuery search) =>
        Mark(video.Title, search) ?? Mark(video.Fields.Description, search) ?? Mark(string.Join(", ", video.Fields.Tags), search);

    public static string? Mark(string text, SearchQuery search)
    {
        List<Word> words = [.. SearchText.WordsOf(text)];
        var first = words.FindIndex(word => search.Finds(word.Text));
        if (first < 0)
        {
            return null;
        }

        var from = words.Count <= MaxWords ? 0 : Math.Max(0, first - WordsBefore);
        var to = Math.Min(words.Count, from + MaxWords);
        StringBuilder marked = new(from > 0 ? "…" : "");
        var written = from > 0 ? words[from].Start : 0;
        foreach (var word in words[from..to].Where(word => search.Finds(word.Text)))
        {
            marked.Append(text, written, word.Start - written).Append(Begin).Append(text, word.Start, word.Length).Append(End);
            written = word.End;
        }

        return to == words.Count
            ? marked.Append(text, written, text.Length - written).ToString()
            : marked.Append(text, written, words[to - 1].End - written).Append('…').ToString();
    }
}
