namespace VideoPlatform.Management.Setup;

/// <summary>Keeps what admins choose for the whole site, and finds out which of a new site's first steps are done.</summary>
internal sealed class SetupStore(LifecycleDatabase database, RegistrationRule registration)
{
    /// <summary>Release 1.0.0 would ignore the choice, and let everyone register.</summary>
    private static readonly GuardedFeature _restriction = new("registration restricted on a page", 5);

    public async Task<SetupBody> GetAsync(CancellationToken ct)
    {
        var mode = (await registration.GetAsync(ct)).ToString().ToLowerInvariant();
        var rows = await database.Source.ListAsync(
            """
            select keeps_progress, shows_checklist, array_remove(array[
                case when num_nonnulls(name, accent_color, logo_version) > 0 then 'look' end,
                case when $1 or registration is not null then 'registration' end,
                case when has_tested_mail then 'mail' end,
                case when exists (select from group_members) or exists (select from offers where group_id is not null) then 'class' end,
                case when exists (select from backup_status where succeeded_at is not null) then 'backup' end], null)
            from site
            """,
            [registration.IsFixed],
            row => new SetupBody(mode, registration.IsFixed, row.GetBoolean(0), row.GetBoolean(1), row.GetFieldValue<string[]>(2)),
            ct
        );
        return rows.Single();
    }

    public async Task UpdateAsync(SetupPatch patch, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (patch.Registration is "invite" or "closed")
        {
            await transaction.UseAsync(_restriction, ct);
        }

        await transaction.Connection.ExecuteAsync(
            """
            update site set registration = coalesce($1::text, registration), keeps_progress = coalesce($2::boolean, keeps_progress),
                shows_checklist = coalesce($3::boolean, shows_checklist)
            """,
            [patch.Registration, patch.KeepsProgress, patch.ShowsChecklist],
            ct
        );
        if (patch.Registration is not null || patch.KeepsProgress is not null)
        {
            var keepsProgress = patch.KeepsProgress?.ToString().ToLowerInvariant();
            await transaction.AuditAsync(
                "site.set_up",
                "site",
                [("registration", patch.Registration), ("keeps_progress", keepsProgress)],
                ct
            );
        }

        await transaction.CommitAsync(ct);
    }
}
