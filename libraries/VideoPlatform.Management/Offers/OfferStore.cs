using Lifecycle.Contracts.Addresses;
using VideoPlatform.Management.Accounts;

namespace VideoPlatform.Management.Offers;

/// <summary>Creates, finds, withdraws and accepts offers. An offer looks the same whether or not its address has an account.</summary>
public sealed class OfferStore(LifecycleDatabase database)
{
    private const string Open = $"select {Offer.Columns} from offers o where {OfferedRights.IsOpen}";

    private static readonly TimeSpan _life = TimeSpan.FromDays(14);

    /// <summary>Creates an offer. An open one to the address gets the role and more time, and its links stay valid.</summary>
    public static async Task<Offer> CreateAsync(
        LifecycleTransaction transaction,
        OfferTarget target,
        string email,
        string role,
        Guid createdBy,
        bool sendsMail,
        ListedPerson? person,
        CancellationToken ct
    )
    {
        // An open offer keeps its spelling. One to either of two accounts with the same address must not be cleaned into the other's.
        var same = $"o.{target.Column} = $1 and {AddressSql.Same("o.email", "$2")}";
        email = (
            await transaction.Connection.ScalarAsync<string>(
                $"""
                with lapsed as (delete from offers o where {same} and ({OfferedRights.IsOpen}) is not true)
                select coalesce((select min(email) from offers o where {same} and {OfferedRights.IsOpen}),
                    (select $2 from users where mailbox_of(email) = mailbox_of($2)
                        having count(*) > 1 and bool_or(lower(email) = lower($2))), $3)
                """,
                [target.Id, email, EmailAddress.Clean(email)],
                ct
            )
        )!;
        var offer = await transaction.Connection.FirstAsync(
            $"""
            insert into offers as o (id, {target.Column}, email, role, created_by, mail, expires_at, language, listed_name, joins_as_viewer)
            values ($1, $2, $3, $4, $5, $6, now() + $7, $8::text, $9::text, $10::boolean is true)
            on conflict (lower(email), coalesce(group_id::text, video_id::text, playlist_id::text, channel_id))
            do update set role = $4, created_by = $5, expires_at = excluded.expires_at, language = excluded.language,
                mail = case when o.mail = 'sent' then o.mail else $6 end,
                listed_name = coalesce($9, o.listed_name), joins_as_viewer = coalesce($10, o.joins_as_viewer)
            returning {Offer.Columns}
            """,
            [
                Guid.CreateVersion7(),
                target.Id,
                email,
                role,
                createdBy,
                sendsMail ? "pending" : "none",
                _life,
                transaction.Actor?.Language,
                person?.Name,
                person?.JoinsAsViewer,
            ],
            Offer.Map,
            ct
        );
        await AuditAsync(transaction, "offer.create", offer!, ct);
        return offer!;
    }

    /// <summary>Newest first.</summary>
    public async Task<IReadOnlyList<Offer>> ListAsync(OfferTarget target, Guid? below, int most, CancellationToken ct) =>
        await database.Source.ListAsync(
            $"{Open} and o.{target.Column} = $1 and ($2::uuid is null or o.id < $2) order by o.id desc limit $3",
            [target.Id, below, most],
            Offer.Map,
            ct
        );

    public Task<Offer?> FindAsync(Guid id, CancellationToken ct) =>
        database.Source.FirstAsync($"{Open} and o.id = $1", [id], Offer.Map, ct);

    public Task<Offer?> FindMailedAsync(string token, CancellationToken ct) =>
        database.Source.FirstAsync($"{Open} and o.mailed_hash = $1", [AccountLink.HashOf(token)], Offer.Map, ct);

    /// <returns>False if the target has no such offer.</returns>
    public async Task<bool> WithdrawAsync(OfferTarget target, Guid id, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var offer = await transaction.Connection.FirstAsync(
            $"delete from offers o where id = $1 and {target.Column} = $2 returning {Offer.Columns}",
            [id, target.Id],
            Offer.Map,
            ct
        );
        if (offer is not null)
        {
            await AuditAsync(transaction, "offer.withdraw", offer, ct);
            await transaction.CommitAsync(ct);
        }

        return offer is not null;
    }

    /// <returns>False if the offer is no longer open.</returns>
    public async Task<bool> AcceptAsync(OfferProof proof, Guid userId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        return await UserStore.LockAsync(transaction, userId, ct) is { IsSuspended: false } user
            && await CommitAsync(transaction, user, proof, ct);
    }

    /// <summary>Creates an account and accepts the offer with it. Never changes an existing account.</summary>
    /// <param name="name">The new member's name in the offer's group, unless a class list has given one.</param>
    internal async Task<AccountAdmission> JoinAsync(HeldOffer held, string passwordHash, Role role, string? name, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await UserStore.InsertAsync(transaction, held.Offer.Email, passwordHash, role, "offer", ct) is not { } user)
        {
            return new(null, AdmissionRefusal.EmailTaken);
        }

        if (!await OfferedRights.TakeAsync(transaction, user, held.Proof, ct))
        {
            return new(null, AdmissionRefusal.UnknownLink);
        }

        if (name is not null)
        {
            await transaction.Connection.ExecuteAsync(
                "update group_members set listed_name = $3 where group_id = $1 and user_id = $2 and listed_name is null",
                [held.Offer.Target.Id, user.Id, name],
                ct
            );
        }

        await transaction.CommitAsync(ct);
        return new(user);
    }

    public Task DeleteExpiredAsync(CancellationToken ct) =>
        database.Source.ExecuteAsync("delete from offers where expires_at < now()", [], ct);

    private static async Task<bool> CommitAsync(LifecycleTransaction transaction, User user, OfferProof proof, CancellationToken ct)
    {
        if (!await OfferedRights.TakeAsync(transaction, user, proof, ct))
        {
            return false;
        }

        await transaction.CommitAsync(ct);
        return true;
    }

    private static Task AuditAsync(LifecycleTransaction transaction, string action, Offer offer, CancellationToken ct) =>
        transaction.AuditAsync(action, offer.Id, [("email", offer.Email), ("role", offer.Role), ("to", $"{offer.Target.Id}")], ct);
}
