using System.Net;

namespace Lifecycle.Store.Database;

/// <summary>Who sent a request, and from where.</summary>
/// <param name="UserId">Null if the request is not authenticated.</param>
/// <param name="Language">The tag of the language that the request accepts, for the mails that it causes.</param>
public sealed record AuditActor(Guid? UserId, IPAddress? Address, string? Language = null);

/// <summary>Returns the sender of the current request, or null outside a request.</summary>
public delegate AuditActor? CurrentActor();

/// <summary>Writes the audit log. An entry commits with its action or not at all.</summary>
public static class AuditWriter
{
    private const int MaxValueLength = 1000;

    public static Task AuditAsync(this LifecycleTransaction transaction, string action, object resourceId, CancellationToken ct) =>
        transaction.AuditAsync(action, resourceId, [], ct);

    /// <param name="action">The kind of resource, a dot and a verb: <c>video.delete</c>.</param>
    /// <param name="details">Must not contain secrets. Null values are left out.</param>
    public static Task AuditAsync(
        this LifecycleTransaction transaction,
        string action,
        object resourceId,
        (string Name, string? Value)[] details,
        CancellationToken ct
    ) =>
        transaction.Connection.ExecuteAsync(
            $"""
            insert into audit_log (actor_id, actor_email, address, action, resource_id, details)
            select $1::uuid, {EmailSql(transaction.Actor)}, $2::inet, $3, $4,
                coalesce(jsonb_object_agg(name, left(value, $7)), jsonb_build_object())
            from unnest($5::text[], $6::text[]) as detail (name, value) where value is not null
            """,
            [
                transaction.Actor?.UserId,
                transaction.Actor?.Address,
                action,
                resourceId.ToString(),
                details.Select(detail => detail.Name).ToArray(),
                details.Select(detail => detail.Value).ToArray(),
                MaxValueLength,
            ],
            ct
        );

    /// <summary>Names the actor of a request that proves its account in another way than by a credential, such as a login.</summary>
    public static LifecycleTransaction ActingAs(this LifecycleTransaction transaction, Guid userId)
    {
        transaction.Actor = new(userId, transaction.Actor?.Address);
        return transaction;
    }

    /// <summary>Workers act without an account, and have no right to read accounts.</summary>
    private static string EmailSql(AuditActor? actor) => actor?.UserId is null ? "null" : "(select email from users where id = $1::uuid)";
}
