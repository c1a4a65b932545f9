namespace VideoPlatform.Management.Sharing;

/// <summary>Finds the playlists and the channel that open a video, by the same views that give access.</summary>
public sealed class InheritedAccess(LifecycleDatabase database)
{
    private const int MaxListed = 100;
    private const int MaxNames = 10;

    /// <summary>A playlist also counts if its page shows an unlisted video, or if it is another account's.</summary>
    public async Task<(List<SharedThrough> First, int Total)> ListAsync(AccessResource video, CancellationToken ct)
    {
        var rows = await database.Source.ListAsync(
            """
            with parents as (
                select 'playlist' as kind, l.id as playlist_id, null as channel_id, l.title, l.visibility, l.owner_id
                from playlist_videos v join playlists l on l.id = v.playlist_id where v.video_id = $1::uuid
                union all
                select 'channel', null, c.id, c.title, c.visibility, c.owner_id
                from channel_videos v join channels c on c.id = v.channel_id where v.video_id = $1::uuid)
            select p.kind, coalesce(p.channel_id, p.playlist_id::text) as id, p.title, p.visibility, p.owner_id = $2 as same_owner,
                g.people, g.groups, s.links as share_links, array_remove(coalesce(g.names[1:$4], '{}'), null) as names,
                count(*) over ()::int as total
            from parents p,
                lateral (
                    select count(u.id)::int as people, count(r.id)::int as groups,
                        array_agg(coalesce(r.name, g.email, u.display_name) order by r.name, g.id) filter (where p.owner_id = $2) as names
                    from grants g left join users u on u.id = g.user_id left join groups r on r.id = g.group_id
                    where (g.playlist_id = p.playlist_id or g.channel_id = p.channel_id)
                        and u.closed_at is null and g.user_id is distinct from $2) g,
                lateral (
                    select count(*)::int as links from share_links s
                    where (s.playlist_id = p.playlist_id or s.channel_id = p.channel_id) and s.expires_at > now()) s
            where g.people + g.groups + s.links > 0 or p.owner_id <> $2 or ($3 and p.kind = 'playlist' and p.visibility <> 'private')
            order by 5, 1, 3, 2 limit $5
            """,
            [video.Id, video.OwnerId, video.Visibility == Visibility.Unlisted, MaxNames, MaxListed],
            row => (Parent: row.Map(rows => rows.GetRowParser<SharedThrough>()), Total: row.GetNullable<int>("total")),
            ct
        );
        return (rows.ConvertAll(row => row.Parent), rows.FirstOrDefault().Total);
    }
}
