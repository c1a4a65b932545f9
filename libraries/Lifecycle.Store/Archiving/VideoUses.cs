using System.Text.RegularExpressions;

namespace Lifecycle.Store.Archiving;

/// <summary>Keeps the day on which each video was last used, and nothing about who has used it.</summary>
public sealed partial class VideoUses(LifecycleDatabase database)
{
    /// <summary>SQL: notes a use of video $1 that needs no better quality.</summary>
    internal const string NoteSql =
        "insert into video_uses (video_id) values ($1) on conflict (video_id) do update set used_on = current_date";

    /// <summary>Whether a request comes from a search engine or a link preview, as far as it says so.</summary>
    public static bool IsCrawler(string? userAgent) => userAgent is not null && Crawler().IsMatch(userAgent);

    /// <param name="uses">The videos, and whether each was played, so that its archiving should end.</param>
    public Task NoteAsync(IReadOnlyDictionary<Guid, bool> uses, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            """
            insert into video_uses as u (video_id, wakes)
            select v.id, seen.is_played and v.is_archived from unnest($1, $2) seen (id, is_played) join videos v using (id) order by v.id
            on conflict (video_id) do update set used_on = current_date, wakes = u.wakes or excluded.wakes
            where u.used_on < current_date or excluded.wakes
            """,
            [uses.Keys.ToArray(), uses.Values.ToArray()],
            ct
        );

    public Task NoteAsync(Guid videoId, bool isPlayed, CancellationToken ct) =>
        NoteAsync(new Dictionary<Guid, bool> { [videoId] = isPlayed }, ct);

    // Cubot makes phones.
    [GeneratedRegex(
        @"(?<!cu)bot\b|crawl|spider|slurp|preview|externalhit|externalagent|embedly|iframely|^whatsapp|google(other|-inspection)",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        1000
    )]
    private static partial Regex Crawler();
}
