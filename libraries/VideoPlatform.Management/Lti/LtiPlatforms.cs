namespace VideoPlatform.Management.Lti;

/// <summary>A learning platform's registration of this tool.</summary>
public sealed record LtiPlatform(
    Guid Id,
    string Name,
    string Issuer,
    string ClientId,
    IReadOnlyList<string> DeploymentIds,
    string AuthorizationUrl,
    string TokenUrl,
    string JwksUrl,
    string? TokenAudience
)
{
    public string? RefusedDeploymentId { get; init; }

    /// <summary>What has succeeded since the registration, of: keys, launch, link and grade.</summary>
    public IReadOnlyList<string> Steps { get; init; } = [];

    /// <summary>Whether its grades cannot be read. Then an instructor's grade and a course's reset go unnoticed.</summary>
    public bool HidesGrades { get; init; }

    /// <summary>Why a grade has not arrived. Only lists have it.</summary>
    public string? GradeError { get; init; }

    /// <summary>The courses in which grades have not arrived, the latest 20. Only lists have it.</summary>
    public IReadOnlyList<LtiRefusal>? Refusals { get; init; }
}

/// <summary>The steps of connecting a platform, after its registration.</summary>
internal static class LtiSteps
{
    /// <summary>The platform has accepted something that the tool has signed.</summary>
    public const string Keys = "keys";
    public const string Launch = "launch";
    public const string Link = "link";
    public const string Grade = "grade";
}

/// <summary>Keeps the learning platforms that admins have connected.</summary>
public sealed class LtiPlatforms(LifecycleDatabase database)
{
    public const int MaxPlatforms = 200;

    private const string Settings = "name, issuer, client_id, deployment_ids, authorization_url, token_url, jwks_url, token_audience";
    private const string Columns = $"id, {Settings}, refused_deployment_id, steps, hides_grades";

    public async Task<List<LtiPlatform>> ListAsync(CancellationToken ct)
    {
        var refusals = await LtiRefusals.ListAsync(database.Source, ct);
        var all = await database.Source.ListAsync($"select {Columns} from lti_platforms order by id desc", [], Map, ct);
        return all.ConvertAll(each =>
            each with
            {
                Refusals = [.. refusals[each.Id]],
                GradeError = refusals[each.Id].Select(refusal => refusal.Error).FirstOrDefault(error => error is not null),
            }
        );
    }

    public Task<List<LtiPlatform>> OfIssuerAsync(string issuer, CancellationToken ct) =>
        database.Source.ListAsync($"select {Columns} from lti_platforms where issuer = $1", [issuer], Map, ct);

    public Task<LtiPlatform?> FindAsync(Guid id, CancellationToken ct) =>
        database.Source.FirstAsync($"select {Columns} from lti_platforms where id = $1", [id], Map, ct);

    /// <param name="code">The admin's code of a dynamic registration. It is used up.</param>
    /// <returns>False if the platform is already registered, there are too many, or the code was used meanwhile.</returns>
    public async Task<bool> CreateAsync(LtiPlatform platform, string? code, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        await transaction.Connection.ExecuteAsync("lock table lti_platforms in share row exclusive mode", [], ct);
        return (code is null || await LtiCodes.UseAsync(transaction, LtiCodes.Register, code, ct) is not null)
            && await SaveAsync(
                transaction,
                platform,
                "lti_platform.create",
                $"""
                insert into lti_platforms (id, {Settings}) select $1, $2, $3, $4, $5, $6, $7, $8, $9::text
                where (select count(*) from lti_platforms) < {MaxPlatforms} on conflict do nothing
                """,
                ct
            );
    }

    /// <param name="code">The admin's code of a repeated registration. It is used up.</param>
    /// <returns>False if no platform has this id, issuer and client id, or the code was used meanwhile.</returns>
    public async Task<bool> UpdateAsync(LtiPlatform platform, string? code, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        return (code is null || await LtiCodes.UseAsync(transaction, LtiCodes.Register, code, ct) is not null)
            && await SaveAsync(
                transaction,
                platform,
                "lti_platform.update",
                $"""
                update lti_platforms set ({Settings}, refused_deployment_id) = ($2, $3, $4, $5, $6, $7, $8, $9::text, null)
                where id = $1 and issuer = $3 and client_id = $4
                """,
                ct
            );
    }

    public Task NoteStepsAsync(Guid id, string[] steps, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            "update lti_platforms set steps = array(select distinct unnest(steps || $2)) where id = $1 and not steps @> $2",
            [id, steps],
            ct
        );

    /// <summary>Notes that a score has arrived. One grade that is not shown says little: a teacher can have locked an empty cell.</summary>
    public async Task NoteGradeAsync(Guid id, bool isRead, bool isShown, CancellationToken ct)
    {
        await NoteStepsAsync(id, [LtiSteps.Grade], ct);
        await database.Source.ExecuteAsync(
            """
            update lti_platforms set hides_grades = not hides_grades
            where id = $1 and hides_grades = ($3 or ($2 and exists (
                select from lti_courses c join lti_scores s using (group_id) where c.platform_id = $1 and s.shown_grade is not null)))
            """,
            [id, isRead, isShown],
            ct
        );
    }

    public Task NoteRefusalAsync(Guid id, string deploymentId, CancellationToken ct) =>
        database.Source.ExecuteAsync("update lti_platforms set refused_deployment_id = $2 where id = $1", [id, deploymentId], ct);

    /// <summary>Also deletes its courses, with their grants and grades. Accounts and their videos stay.</summary>
    public async Task<bool> DeleteAsync(Guid id, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var connection = transaction.Connection;
        if (await connection.ScalarAsync<string>("select name from lti_platforms where id = $1 for update", [id], ct) is not { } name)
        {
            return false;
        }

        await connection.ExecuteAsync("delete from groups where id in (select group_id from lti_courses where platform_id = $1)", [id], ct);
        await connection.ExecuteAsync(
            """
            delete from trash
            where id in (select entry_id from trashed_rows where source = 'lti_courses' and data ->> 'platform_id' = $1)
            """,
            [$"{id}"],
            ct
        );
        await connection.ExecuteAsync("delete from lti_platforms where id = $1", [id], ct);
        await transaction.AuditAsync("lti_platform.delete", id, [("name", name)], ct);
        await transaction.CommitAsync(ct);
        return true;
    }

    private static async Task<bool> SaveAsync(
        LifecycleTransaction transaction,
        LtiPlatform platform,
        string action,
        string sql,
        CancellationToken ct
    )
    {
        var (id, name, issuer, client, deployments, authorization, token, keys, audience) = platform;
        object?[] values = [id, name, issuer, client, deployments.ToArray(), authorization, token, keys, audience];
        if (await transaction.Connection.ExecuteAsync(sql, values, ct) == 0)
        {
            return false;
        }

        await transaction.AuditAsync(
            action,
            id,
            [("name", name), ("issuer", issuer), ("jwks_url", keys), ("deployment_ids", string.Join(',', deployments))],
            ct
        );
        await transaction.CommitAsync(ct);
        return true;
    }

    private static LtiPlatform Map(NpgsqlDataReader row) =>
        row.Map(rows => rows.GetRowParser<LtiPlatform>(), nameof(LtiPlatform.GradeError), nameof(LtiPlatform.Refusals));
}
