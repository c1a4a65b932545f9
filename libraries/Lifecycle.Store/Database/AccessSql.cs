namespace Lifecycle.Store.Database;

/// <summary>Reads what <see cref="AccessRules"/> needs to know of videos and streams.</summary>
internal static class AccessSql
{
    /// <summary>Whether video <c>v</c> plays without a token. Triggers have the same condition.</summary>
    public const string IsOpen = "(v.privacy in ('public', 'unlisted'))";

    /// <summary>What <see cref="Read"/> needs of video <c>v</c>, in one column.</summary>
    public const string Video =
        $"array[v.id::text, v.privacy, v.owner_id::text] || (select array[s.id, {Channel}] from streams s where s.video_id = v.id)";

    /// <summary>The same for stream <c>s</c>. A query appends the entitlement.</summary>
    public const string Stream = $"array[s.id, {StreamVisibility}, s.owner_id::text, null, {Channel}]";

    /// <summary>Stream <c>s</c> needs a token if its recording <c>v</c> does, or will.</summary>
    public const string StreamVisibility = $"""
        case when not {IsOpen} or {IsUnpublished} then 'private'
            when s.metadata ->> 'visibility' in ('public', 'private') then s.metadata ->> 'visibility' else 'unlisted' end
        """;

    /// <summary>The channel whose tokens open stream <c>s</c> and its recording <c>v</c>.</summary>
    public const string Channel = $"case when not s.is_rehearsal and not {IsUnpublished} then s.channel_id end";

    /// <summary>Whether the channel keeps that recording private, and its owner has not changed that.</summary>
    public const string IsUnpublished = "is_unpublished(s.has_private_recording, s.status, v.privacy)";

    public static AccessResource Read(NpgsqlDataReader row, int column)
    {
        var parts = row.GetFieldValue<string?[]>(column);
        Guid? ownerId = parts[2] is { } owner ? Guid.Parse(owner) : null;
        return new(ownerId, VisibilityNames.Of(parts[1]!), parts[0], parts.ElementAtOrDefault(3), parts.ElementAtOrDefault(4))
        {
            Entitlement = parts.ElementAtOrDefault(5),
        };
    }
}
