using Lifecycle.Store.Database;
using Microsoft.Extensions.Options;
using VideoPlatform.Data;

namespace VideoPlatform.Accounts;

/// <summary>Says who can register. An admin's choice is read for each request, so that all replicas follow it immediately.</summary>
public sealed class RegistrationRule(IOptions<AccountOptions> options, LifecycleDatabase database)
{
    /// <summary>Whether the configuration decides, and an admin cannot.</summary>
    public bool IsFixed => options.Value.Registration is not (null or RegistrationMode.Page);

    /// <returns>Never <see cref="RegistrationMode.Page"/>.</returns>
    public async Task<RegistrationMode> GetAsync(CancellationToken ct) =>
        IsFixed ? options.Value.Registration!.Value
        : await database.Source.ScalarAsync<string>("select registration from site", [], ct) is { } chosen
            ? Enum.Parse<RegistrationMode>(chosen, ignoreCase: true)
        : options.Value.Registration is null ? RegistrationMode.Open
        : RegistrationMode.Invite;

    /// <summary>Whether any stranger can create an account.</summary>
    public async Task<bool> IsOpenToAllAsync(CancellationToken ct) =>
        options.Value.AdmitsStrangers && await GetAsync(ct) == RegistrationMode.Open;
}
