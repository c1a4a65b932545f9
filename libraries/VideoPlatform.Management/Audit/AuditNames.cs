using Lifecycle.Store.Descriptions;

namespace VideoPlatform.Management.Audit;

/// <summary>Finds the latest titles and names of what audit entries mention by id.</summary>
public sealed class AuditNames(LifecycleDatabase database)
{
    /// <summary>Callers choose the ids of streams, so a stream can have the id of anything else.</summary>
    private const string StreamPrefix = "stream:";

    private const string Names = $"""
        select id::text, title, file_name from videos where id = any($1)
        union all select j.id::text, v.title, v.file_name from jobs j join videos v on v.id = j.video_id where j.id = any($1)
        union all select id::text, coalesce(display_name || ' (' || email || ')', email), null
            from users where id = any($1) and closed_at is null
        union all select id::text, title, null from playlists where id = any($1)
        union all select id::text, name, null from groups where id = any($1)
        union all select id, title, null from channels where id = any($2)
        union all select '{StreamPrefix}' || id, title, null from streams where id = any($2)
        """;

    /// <summary>These rows are removed when they are deleted, so their last name is only in the log. An erasure removes it there.</summary>
    private const string DeletedNames = """
        select distinct on (resource_id) resource_id, details ->> 'name' from audit_log
        where resource_id = any($1) and action in ('playlist.delete', 'channel.delete', 'group.delete')
        order by resource_id, id desc
        """;

    /// <summary>Returns the entries with their names, after two queries for all of them.</summary>
    public async Task<List<AuditEntry>> AddToAsync(IReadOnlyList<AuditEntry> entries, CancellationToken ct)
    {
        string[] ids = [.. entries.SelectMany(entry => (string[])[entry.ResourceId, $"{entry.ActorId}", .. entry.Details.Values])];
        Guid[] uuids = [.. ids.Select(id => Guid.TryParse(id, out var uuid) ? uuid : Guid.Empty).Distinct()];
        var rows = await database.Source.ListAsync(
            Names,
            [uuids, ids],
            row => (Id: row.GetString(0), Name: (string?)OwnerFields.TitleOf(row.GetNullable<string>(1), row.GetNullable<string>(2))),
            ct
        );
        var deleted = await database.Source.ListAsync(
            DeletedNames,
            [ids.Except(rows.Select(row => row.Id), StringComparer.Ordinal).ToArray()],
            row => (Id: row.GetString(0), Name: row.GetNullable<string>(1)),
            ct
        );
        var names = rows.Concat(deleted).ToLookup(row => row.Id, row => row.Name, StringComparer.Ordinal);
        return
        [
            .. entries.Select(entry =>
                entry with
                {
                    ActorName = NameOf("user", $"{entry.ActorId}"),
                    ResourceName = NameOf(entry.Action.Split('.')[0], entry.ResourceId),
                    DetailNames = entry
                        .Details.Where(detail => NameOf(detail.Key, detail.Value) is not null)
                        .ToDictionary(detail => detail.Key, detail => NameOf(detail.Key, detail.Value)!, StringComparer.Ordinal),
                }
            ),
        ];

        string? NameOf(string kind, string id) => names[kind == "stream" ? StreamPrefix + id : id].FirstOrDefault();
    }
}
