using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Transcripts;

namespace VideoPlatform.Management.Videos;

/// <param name="Start">In milliseconds of the served version.</param>
public sealed record SpokenMoment(Guid VideoId, string Language, int Start, string Text)
{
    public bool IsOnSlide => Language is SpokenIndex.Slides or SpokenIndex.Headings;
}

/// <summary>Finds where in some videos the words of a search are spoken, or stand on a slide.</summary>
public sealed class SpokenMoments(LifecycleDatabase database)
{
    private const int MaxPerVideo = 3;

    /// <returns>For each video its first cues among those that match best. Headings of slides are preferred.</returns>
    public async Task<IEnumerable<SpokenMoment>> FindAsync(Guid[] videoIds, SearchQuery search, CancellationToken ct)
    {
        if (videoIds.Length == 0 || search.Alternatives.Count == 0)
        {
            return [];
        }

        var passages = await database.Source.ListAsync(
            $"""
            select v.id, p.language, p.starts, p.texts from unnest($1) as v (id), lateral (
                select language, starts, texts from spoken_passages where video_id = v.id and words @@ (select to_tsquery('simple', $2))
                order by words @@ (select to_tsquery('simple', $3)) desc, language <> '{SpokenIndex.Headings}', ordinal, language
                limit {MaxPerVideo}) p
            """,
            [videoIds, string.Join(" | ", search.Alternatives.SelectMany(terms => terms)), search.Text],
            row =>
                row.GetFieldValue<int[]>(2)
                    .Zip(row.GetFieldValue<string[]>(3), (start, text) => new SpokenMoment(row.GetGuid(0), row.GetString(1), start, text))
                    .ToList(),
            ct
        );
        return passages
            .SelectMany(cues => cues)
            .GroupBy(cue => cue.VideoId)
            .SelectMany(cues =>
                cues.GroupBy(cue => ScoreOf(cue.Text, search))
                    .MaxBy(equal => equal.Key)!
                    .OrderBy(cue => (cue.Language != SpokenIndex.Headings, cue.Start))
                    .DistinctBy(cue => cue.Start)
                    .Take(MaxPerVideo)
                    .OrderBy(cue => cue.Start)
            );
    }

    /// <summary>Counts the different words that are found, and then whether two of them are neighbours, as in a phrase.</summary>
    private static (int Words, bool HasPair) ScoreOf(string text, SearchQuery search)
    {
        var found = SearchText.WordsOf(text).Select(word => word.Text).Index().Where(word => search.Finds(word.Item)).ToList();
        return (
            found.DistinctBy(word => word.Item).Count(),
            found.Zip(found.Skip(1)).Any(pair => pair.Second.Index == pair.First.Index + 1)
        );
    }
}
