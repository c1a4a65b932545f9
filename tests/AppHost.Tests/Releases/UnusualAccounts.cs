using System.Net.Http.Json;
using System.Text.Json;
using AppHost.Tests.Deployments;

namespace AppHost.Tests.Releases;

/// <summary>Accounts whose address or password a stricter rule would read differently. Each must sign in with what it has used.</summary>
internal sealed class UnusualAccounts
{
    public const string Password = "correct horse battery staple";
    public const string UmlautDomain = "lea@sch\u00fcle.example";

    /// <summary>Another account with the same password, so only the spelling tells the two apart.</summary>
    public const string Punycode = "lea@xn--schle-mva.example";
    public const string UmlautName = "j\u00fcrgen@school.example";

    private static readonly (string Email, string Password)[] _logins =
    [
        (UmlautDomain, Password),
        (Punycode, Password),
        ("tom@school.example\u200b", Password),
        (UmlautName, Password),
        ("ida@school.example", "fu\u0308nf gru\u0308ne Pferde im Stall"),
    ];

    private readonly Dictionary<string, (Guid Id, string ApiKey)> _accounts = new(StringComparer.Ordinal);

    public static async Task<HttpClient> SignInAsync(Uri gateway, string email, string password = Password)
    {
        var http = LocalClient.Create(gateway);
        var login = await http.PostForJsonAsync("/api/v1/auth/login", new { email, password });
        http.DefaultRequestHeaders.Authorization = new("Bearer", $"{login.GetProperty("token")}");
        return http;
    }

    public Guid IdOf(string email) => _accounts[email].Id;

    public PlatformAccount At(Uri gateway, string email) => new(gateway, _accounts[email].ApiKey);

    public async Task WriteAsync(Uri gateway)
    {
        using var http = LocalClient.Create(gateway);
        foreach (var (email, password) in _logins)
        {
            var account = await http.PostForJsonAsync("/api/v1/auth/register", new { email, password });
            _accounts.Add(email, (account.GetProperty("id").GetGuid(), $"{account.GetProperty("api_key")}"));
        }

        Assert.Distinct(_accounts.Values.Select(account => account.Id));
    }

    public async Task CheckAsync(Uri gateway)
    {
        foreach (var (email, password) in _logins)
        {
            using var signedIn = await SignInAsync(gateway, email, password);
            using var byKey = At(gateway, email);
            Assert.Equal((email, IdOf(email), IdOf(email)), (email, await WhoAsync(signedIn), await WhoAsync(byKey.Http)));
        }

        static async Task<Guid> WhoAsync(HttpClient http) =>
            (await http.GetFromJsonAsync<JsonElement>("/api/v1/auth/me", Ct)).GetProperty("id").GetGuid();
    }
}
