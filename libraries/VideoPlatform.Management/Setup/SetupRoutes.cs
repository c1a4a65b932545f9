using VideoPlatform.Management.Mail;

namespace VideoPlatform.Management.Setup;

/// <summary><c>/api/v1/site/setup</c>: who can register, whether progress is kept, and a new site's checklist.</summary>
internal static class SetupRoutes
{
    private const string Sample = """
        {"registration":"invite","is_registration_fixed":false,"keeps_progress":true,"shows_checklist":true,"done":["look","registration"]}
        """;

    public static IServiceCollection AddSetup(this IServiceCollection services) =>
        services.AddSingleton<SetupStore>().AddBodies(SetupJson.Default);

    public static void MapSetup(this IEndpointRouteBuilder routes)
    {
        var admin = routes
            .Tagged("Setup", "Who can register, whether progress is kept, and the first steps on a new site.")
            .MapGroup("/api/v1/site/setup")
            .RequireAuthorization(AccountAuthentication.AdminOnly);
        admin.MapGet("/", GetAsync).Describe("getSetup", "The site's rules and first steps").Returns<SetupBody>(200, "The setup.", Sample);
        admin
            .MapPatch("/", UpdateAsync)
            .Describe("updateSetup", "Choose who can register, or whether progress is kept")
            .Note("If `Accounts:Registration` is open, invite or closed, a change of `registration` gets 403.")
            .Takes<SetupPatch>("""{"registration":"invite"}""")
            .Returns<SetupBody>(200, "The setup.", Sample)
            .Fails(Problems.UpgradeUnfinished);
    }

    private static async Task<IResult> GetAsync(SetupStore store, CancellationToken ct) =>
        PlainJson.Answer(await store.GetAsync(ct), SetupJson.Default.SetupBody);

    private static async Task<IResult> UpdateAsync(
        SetupPatch patch,
        SetupStore store,
        RegistrationRule registration,
        IOptions<AccountOptions> accounts,
        IOptions<MailOptions> mail,
        CancellationToken ct
    )
    {
        var refusal = patch.Registration switch
        {
            null => null,
            not ("open" or "invite" or "closed") => Problems.InvalidField.ToResult("registration must be open, invite or closed."),
            _ when registration.IsFixed => Problems.Forbidden.ToResult("The server's configuration decides who can register."),
            "open" when accounts.Value is { HasDomains: true, PasswordLogin: true } && !mail.Value.IsEnabled =>
                Problems.InvalidField.ToResult("Open registration for some domains needs a mail server, to verify addresses."),
            _ => null,
        };
        if (refusal is not null)
        {
            return refusal;
        }

        await store.UpdateAsync(patch, ct);
        return await GetAsync(store, ct);
    }
}
