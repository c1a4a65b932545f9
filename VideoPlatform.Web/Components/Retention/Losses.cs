namespace VideoPlatform.Web.Components.Retention;

/// <summary>Says in the visitor's language who would lose something by a deletion.</summary>
internal static class Losses
{
    private const int MaxNames = 20;

    /// <param name="parts">The previews of one selection.</param>
    public static IEnumerable<string> Of(params IReadOnlyList<DeletionPreviewInfo> parts)
    {
        if (Names(parts.Select(part => (part.Groups, part.GroupCount))) is { } groups)
        {
            yield return PageLanguage.Current.Say("Classes that lose access: {0}.", groups);
        }

        if (Names(parts.Select(part => (part.Playlists, part.PlaylistCount))) is { } courses)
        {
            yield return PageLanguage.Current.Say("Courses that are affected: {0}.", courses);
        }

        if (parts.Select(part => part.People).DefaultIfEmpty().Max() is > 0 and var people)
        {
            yield return PageLanguage.Current.Say("{0} person loses access.|{0} people lose access.", people);
        }
    }

    public static string Undo(DeletionPreviewInfo preview) => Period(preview.TrashDays);

    public static string Period(double days) =>
        days >= 1 ? PageLanguage.Current.Say("The trash keeps it for {0} day.|The trash keeps it for {0} days.", (int)days)
        : days > 0 ? PageLanguage.Current.Say("The trash keeps it for less than a day.")
        : PageLanguage.Current.Say("This cannot be undone.");

    private static string? Names(IEnumerable<(IReadOnlyList<string> First, int Count)> lists)
    {
        var all = lists.ToList();
        var names = all.SelectMany(list => list.First).Distinct(StringComparer.Ordinal).ToList();
        var hasMore = names.Count > MaxNames || all.Exists(list => list.Count > list.First.Count);
        return names.Count == 0 ? null : string.Join(", ", names.Take(MaxNames)) + (hasMore ? ", …" : "");
    }
}
