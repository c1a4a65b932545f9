namespace Lifecycle.Store.Database;

/// <summary>Reads what <see cref="AccessRules"/> needs to know of videos and streams.</summary>
internal static class AccessSql
{
    /// <summary>Whether video <c>v</c> plays without a token. Triggers have the same condition.</summary>
    public const string IsOpen = "(v.privacy in ('public', 'unlisted'))";

    /// <summary>Three columns for video <c>v</c>.</summary>
    public const string Video = $"v.privacy, v.owner_id, (select array[s.id, {Channel}] from streams s where s.video_id = v.id)";

    /// <summary>The same for stream <c>s</c>. It needs a token if its recording <c>v</c> does.</summary>
    public const string Stream = $"""
        case when not {IsOpen} then 'private' when s.metadata ->> 'visibility' in ('public', 'private') then s.metadata ->> 'visibility'
            else 'unlisted' end, s.owner_id, array[null, {Channel}]
        """;

    /// <summary>A channel's tokens open no rehearsal.</summary>
    private const string Channel = "case when not s.is_rehearsal then s.channel_id end";

    public static AccessResource Read(string id, NpgsqlDataReader row, int first)
    {
        var others = row.GetNullable<string?[]>(first + 2);
        return new(row.GetNullable<Guid?>(first + 1), VisibilityNames.Of(row.GetString(first)), id, others?[0], others?[1]);
    }
}
