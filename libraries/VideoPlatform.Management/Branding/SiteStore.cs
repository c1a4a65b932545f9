namespace VideoPlatform.Management.Branding;

/// <summary>What the operator has chosen. Null means the default.</summary>
/// <param name="LogoVersion">Changes with the logo's content.</param>
public sealed record SiteSettings(
    string? Name,
    string? AccentColor,
    string? FrontPageText,
    string? ImprintUrl,
    string? PrivacyUrl,
    string? TermsUrl,
    string? LogoVersion,
    bool HasLti = false
);

public sealed record SiteLogo(byte[] Png, string Version);

/// <summary>Keeps the site's name, look and legal links.</summary>
public sealed class SiteStore(LifecycleDatabase database)
{
    private const string Texts = "name, accent_color, front_page_text, imprint_url, privacy_url, terms_url";

    public async Task<SiteSettings> GetAsync(CancellationToken ct) =>
        (
            await database.Source.ListAsync(
                $"select {Texts}, logo_version, exists (select from lti_platforms) from site",
                [],
                row =>
                {
                    return new SiteSettings(At(0), At(1), At(2), At(3), At(4), At(5), At(6), row.GetBoolean(7));

                    string? At(int column) => row.GetValue(column) as string;
                },
                ct
            )
        ).Single();

    /// <param name="changes">By column. An empty value restores the default.</param>
    public async Task UpdateAsync((string Name, string Value)[] changes, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        await transaction.Connection.ExecuteAsync(
            $"""
            update site set ({Texts}) = (
                select {Texts} from jsonb_populate_record(site, jsonb_object($1::text[], array_replace($2::text[], '', null))))
            """,
            [Array.ConvertAll(changes, each => each.Name), Array.ConvertAll(changes, each => each.Value)],
            ct
        );
        await transaction.AuditAsync("site.update", "site", [.. changes.Select(each => (each.Name, (string?)each.Value))], ct);
        await transaction.CommitAsync(ct);
    }

    public Task NoteTestMailAsync(CancellationToken ct) => database.Source.ExecuteAsync("update site set has_tested_mail = true", [], ct);

    public Task<SiteLogo?> FindLogoAsync(CancellationToken ct) =>
        database.Source.FirstAsync(
            "select logo, logo_version from site where logo is not null",
            [],
            row => new SiteLogo(row.GetFieldValue<byte[]>(0), row.GetString(1)),
            ct
        );

    public async Task SetLogoAsync(byte[]? png, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        await transaction.Connection.ExecuteAsync("update site set logo = $1::bytea", [png], ct);
        await transaction.AuditAsync(png is null ? "site.remove_logo" : "site.set_logo", "site", ct);
        await transaction.CommitAsync(ct);
    }
}
