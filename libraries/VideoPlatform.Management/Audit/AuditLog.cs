using System.ComponentModel.DataAnnotations;
using Lifecycle.Contracts.Live;

namespace VideoPlatform.Management.Audit;

public sealed class AuditOptions
{
    public const string Section = "Audit";

    /// <summary>How long entries are kept. They contain email and network addresses.</summary>
    [Range(1, 36_500, ErrorMessage = "Audit:RetentionDays must be between 1 and 36500.")]
    public int RetentionDays { get; set; } = 365;
}

/// <param name="ActorName">The account's current display name and address, while it exists.</param>
/// <param name="ResourceName">The resource's current title or name, while it exists. A job has its video's.</param>
/// <param name="DetailNames">The same for each detail whose value is an id.</param>
public sealed record AuditEntry(
    long Id,
    DateTimeOffset At,
    Guid? ActorId,
    string? ActorEmail,
    string? Address,
    string Action,
    string ResourceId,
    IReadOnlyDictionary<string, string> Details,
    string? ActorName = null,
    string? ResourceName = null,
    IReadOnlyDictionary<string, string>? DetailNames = null
);

/// <summary>Selects entries. Null matches all.</summary>
/// <param name="Action">An action, or the kind of resource before its dot.</param>
public sealed record AuditFilter(Guid? ActorId, string? Action, string? ResourceId, DateTimeOffset? Since, DateTimeOffset? Until);

/// <summary>Reads what <see cref="AuditWriter"/> has written, and deletes old entries.</summary>
public sealed class AuditLog(LifecycleDatabase database, IOptions<AuditOptions> options)
{
    private const int Batch = 1000;

    /// <summary>Lists entries, newest first.</summary>
    public Task<List<AuditEntry>> ListAsync(AuditFilter filter, long? below, int most, CancellationToken ct)
    {
        // Only the given conditions are in the statement, so that each combination gets its own plan.
        (string Sql, object? Value)[] conditions =
        [
            ("id < $", below ?? long.MaxValue),
            ("actor_id = $", filter.ActorId),
            (filter.Action?.Contains('.') == true ? "action = $" : "split_part(action, '.', 1) = $", filter.Action),
            ("resource_id = $", filter.ResourceId),
            ("at >= $", filter.Since?.UtcDateTime),
            ("at < $", filter.Until?.UtcDateTime),
        ];
        var given = Array.FindAll(conditions, condition => condition.Value is not null);
        var where = string.Join(" and ", given.Select((condition, index) => $"{condition.Sql}{index + 2}"));
        return database.Source.ListAsync(
            $"""
            select id, at, actor_id, actor_email, host(address), action, resource_id, details::text from audit_log
            where {where} order by id desc limit $1
            """,
            [most, .. given.Select(condition => condition.Value)],
            row => new AuditEntry(
                row.GetInt64(0),
                row.GetFieldValue<DateTimeOffset>(1),
                row.GetNullable<Guid?>(2),
                row.GetNullable<string>(3),
                row.GetNullable<string>(4),
                row.GetString(5),
                row.GetString(6),
                JsonSerializer.Deserialize(row.GetString(7), StreamJson.Default.IReadOnlyDictionaryStringString)!
            ),
            ct
        );
    }

    public async Task DeleteExpiredAsync(CancellationToken ct)
    {
        const string Delete = """
            delete from audit_log where id = any(array(select id from audit_log where at < now() - $1 order by at limit $2))
            """;
        while (await database.Source.ExecuteAsync(Delete, [TimeSpan.FromDays(options.Value.RetentionDays), Batch], ct) == Batch) { }
    }
}
