namespace Backup.Tests.Editing;

/// <summary>What belongs to a file of 12 s. A cue lasts from its second to the next.</summary>
internal sealed class ModelFile
{
    public SortedDictionary<string, SortedDictionary<int, string>> Tracks { get; } = new(StringComparer.Ordinal);

    /// <summary>Whether its German track is the one that was extracted from it.</summary>
    public bool HasEmbedded { get; set; }

    public SortedDictionary<int, string> Chapters { get; set; } = [];

    /// <summary>The second that 0:00 means in the description.</summary>
    public int Anchor { get; set; }

    public int? PosterAt { get; set; }
}

/// <summary>A version as docs/integrating/editing.md describes it. It shares no code with the platform.</summary>
/// <param name="Cuts">A bit for each second of the file that is cut.</param>
internal sealed record EditModel(ModelFile File, int Start = 0, int End = 12, int Cuts = 0)
{
    /// <summary>The file's second at each position.</summary>
    public List<int> Shown => [.. Enumerable.Range(Start, End - Start).Where(second => !IsCut(second))];

    public bool HasPoster => Shown.Contains(File.PosterAt ?? -1);

    public bool IsCut(int second) => ((Cuts >> second) & 1) == 1;

    public SortedDictionary<int, string> CuesOf(string language) =>
        new(File.Tracks[language].Where(cue => Shown.Contains(cue.Key)).ToDictionary(cue => Shown.IndexOf(cue.Key), cue => cue.Value));

    public SortedDictionary<int, string> Chapters() =>
        new(
            File.Chapters.Where(each => each.Key <= Shown[^1])
                .GroupBy(each => Shown.Count(second => second < each.Key))
                .ToDictionary(at => at.Key, at => at.Last().Value)
        );

    public void Put(string language, string word)
    {
        File.Tracks.TryAdd(language, []);
        File.HasEmbedded &= language != "de";
        foreach (var second in Shown)
        {
            File.Tracks[language][second] = $"{word}n{second}n";
        }
    }

    /// <summary>Gives a new file what the owner has added, as viewers saw it.</summary>
    public void CarryTo(ModelFile next)
    {
        foreach (var language in File.Tracks.Keys.Where(each => each != "de" || !File.HasEmbedded))
        {
            next.Tracks.TryAdd(language, CuesOf(language));
        }

        (next.Chapters, next.Anchor) = (Chapters(), File.Anchor - Start);
    }
}
