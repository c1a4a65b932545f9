namespace VideoPlatform.Management.Accounts;

/// <summary>Shows that the caller has an offer's link.</summary>
/// <param name="WasMailed">Whether it is the link from the mail. Only that proves the address, because the sender sees the other.</param>
public sealed record OfferProof(Guid OfferId, bool WasMailed);

/// <summary>Turns offers into memberships and grants. The transaction must have locked or created the account.</summary>
internal static class OfferedRights
{
    /// <summary>Whether the offer <c>o</c> can be accepted. The offer of a grant lapses if the content gets another owner.</summary>
    public const string IsOpen = """
        o.expires_at > now() and (o.group_id is not null
            or o.created_by in ((select owner_id from videos where id = o.video_id),
                (select owner_id from playlists where id = o.playlist_id), (select owner_id from channels where id = o.channel_id))
            or (select role = 'admin' from users where id = o.created_by))
        """;

    /// <summary>Records that the account has proved its address, and gives it everything that was offered to the address.</summary>
    public static async Task VerifyAsync(LifecycleTransaction transaction, User user, string provedEmail, CancellationToken ct)
    {
        var offers = await transaction.Connection.ListAsync(
            $"""
            with verified as (
                update users u set verified_email = lower(email) where id = $1 and {AddressSql.Same("u.email", "$2")} returning email)
            select o.id from verified v join offers o on {AddressSql.Same("o.email", "v.email")} order by o.id
            """,
            [user.Id, provedEmail],
            row => row.GetGuid(0),
            ct
        );
        foreach (var id in offers)
        {
            await TakeAsync(transaction, user, new(id, WasMailed: false), ct);
        }
    }

    /// <summary>Deletes the offer and gives its role. A higher role that the account already has stays.</summary>
    /// <returns>False if the offer is no longer open.</returns>
    public static async Task<bool> TakeAsync(LifecycleTransaction transaction, User user, OfferProof proof, CancellationToken ct)
    {
        // A deletion locks the target before its offers, so this does too.
        await transaction.Connection.ExecuteAsync(
            """
            select (select 1 from groups where id = o.group_id for key share), (select 1 from videos where id = o.video_id for key share),
                (select 1 from playlists where id = o.playlist_id for key share),
                (select 1 from channels where id = o.channel_id for key share)
            from offers o where o.id = $1
            """,
            [proof.OfferId],
            ct
        );
        var (email, role, target) = await transaction.Connection.FirstAsync(
            $"""
            with taken as (delete from offers o where o.id = $1 and {IsOpen} returning o.*),
            joined as (
                insert into group_members as m (group_id, user_id, role, offered_to, listed_name)
                select group_id, $2, role, lower(email), listed_name from taken where group_id is not null
                on conflict (group_id, user_id) do update
                set by_sso = false, lapses_at = null, offered_to = coalesce(m.offered_to, excluded.offered_to),
                    listed_name = coalesce(excluded.listed_name, m.listed_name),
                    role = case when excluded.role = 'manager' then 'manager' else m.role end),
            raised as (
                update grants g set role = t.role from taken t where g.user_id = $2 and t.role = 'editor'
                and (g.video_id = t.video_id or g.playlist_id = t.playlist_id or g.channel_id = t.channel_id)),
            granted as (
                insert into grants (id, video_id, playlist_id, channel_id, user_id, role, email)
                select id, video_id, playlist_id, channel_id, $2, role, email
                from taken where group_id is null on conflict do nothing)
            select email, role, coalesce(group_id::text, video_id::text, playlist_id::text, channel_id) from taken
            """,
            [proof.OfferId, user.Id],
            row => (row.GetString(0), row.GetString(1), row.GetString(2)),
            ct
        );
        if (email is null)
        {
            return false;
        }

        await transaction
            .ActingAs(user.Id)
            .AuditAsync("offer.accept", proof.OfferId, [("email", email), ("role", role), ("to", target)], ct);
        if (proof.WasMailed)
        {
            await VerifyAsync(transaction, user, email, ct);
        }

        return true;
    }
}
