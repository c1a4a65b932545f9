namespace VideoPlatform.Management.Accounts.SecondFactors;

/// <summary>Guards the changes of a second factor. A stolen password can have fetched an API key, so the two are not enough.</summary>
internal sealed class OwnerCheck(UserStore users, PasswordCheck passwords, LoginIssuer issuer, IOptions<AccountOptions> options)
{
    public async Task<IResult> ThenAsync(Caller caller, string? password, HttpContext http, Func<User, Task<IResult>> change)
    {
        var ct = http.RequestAborted;
        if (caller.LoginId is null || await users.FindAsync(caller.UserId, ct) is not { } user)
        {
            return Problems.Forbidden.ToResult("This needs a login, not an API key.");
        }

        var refusal =
            options.Value.PasswordLogin && await users.FindPasswordHashAsync(user.Id, ct) is not null
                ? await passwords.RefuseAsync(user, password, http.Response, ct)
                : await issuer.RefuseUnlessRecentAsync(caller, ct);
        return refusal ?? await change(user);
    }
}
