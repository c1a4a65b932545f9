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
internal sealed record EditModel(ModelFile File, int Start = 0, int End = 12)
{
    public bool HasPoster => File.PosterAt >= Start && File.PosterAt < End;

    public SortedDictionary<int, string> CuesOf(string language) =>
        new(File.Tracks[language].Where(cue => cue.Key >= Start && cue.Key < End).ToDictionary(cue => cue.Key - Start, cue => cue.Value));

    public SortedDictionary<int, string> Chapters() =>
        new(
            File.Chapters.Where(each => each.Key < End)
                .GroupBy(each => Math.Max(0, each.Key - Start))
                .ToDictionary(at => at.Key, at => at.Last().Value)
        );

    public void Put(string language, string word)
    {
        File.Tracks.TryAdd(language, []);
        File.HasEmbedded &= language != "de";
        for (var second = Start; second < End; second++)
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
