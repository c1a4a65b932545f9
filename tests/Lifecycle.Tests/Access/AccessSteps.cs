using System.Net.Http.Json;
using System.Text.Json;

namespace Lifecycle.Tests.Access;

internal static class AccessSteps
{
    public static string NewEmail(string domain = "example.com") => $"{Guid.NewGuid():N}@{domain}";

    public static string TokenOf(string link) => link.Split('#')[1];

    public static string Field(this JsonElement body, string name) => body.GetProperty(name).ToString();

    /// <param name="route">A method, and a path that is below /api/v1 unless it is absolute.</param>
    /// <param name="expected">A status, and for a problem its code.</param>
    public static async Task<JsonElement> ExpectAsync(this HttpClient client, string route, object? body, string expected)
    {
        var (outcome, json) = await client.TryAsync(route, body);
        Assert.True(outcome == expected, $"{route}: {outcome}, not {expected}: {json}");
        return json;
    }

    public static async Task<(string Outcome, JsonElement Body)> TryAsync(this HttpClient client, string route, object? body)
    {
        var parts = route.Split(' ');
        using HttpRequestMessage request = new(new(parts[0]), parts[1][0] == '/' ? parts[1] : $"/api/v1/{parts[1]}");
        request.Content = body is null ? null : JsonContent.Create(body);
        using var response = await client.SendAsync(request, Ct);
        var text = await response.Content.ReadAsStringAsync(Ct);
        var json = JsonElement.Parse(text.Length > 0 ? text : "{}");
        return ($"{(int)response.StatusCode}{(json.TryGetProperty("type", out var type) ? $" {$"{type}".Split(':')[^1]}" : "")}", json);
    }

    public static async Task<HttpClient> AsAdminAsync(this ApiHost host) => host.Client((await host.AdminAsync(Ct)).Token);

    public static async Task<JsonElement> MeAsync(this ApiHost host, JsonElement login)
    {
        using var client = host.Client(login.Field("token"));
        return await client.ExpectAsync("GET auth/me", null, "200");
    }

    /// <returns>The token of a new invitation.</returns>
    public static async Task<string> InviteAsync(this HttpClient admin, string email, string role = "user") =>
        TokenOf((await admin.ExpectAsync("POST invitations", new { email, role }, "201")).Field("url"));

    /// <summary>Lists the tables whose dump would contain this text.</summary>
    public static Task<List<string>> TablesWithAsync(this TestStore store, string text) =>
        store.QueryAsync(
            """
            with tables as materialized (select tablename from pg_tables where schemaname = 'public')
            select tablename::text from tables
            where query_to_xml(format('select 1 from %I t where strpos(lower(t::text), lower(%L)) > 0', tablename, $1),
                false, true, '')::text <> ''
            """,
            row => row.GetString(0),
            text
        );

    public static Task<string> ActionsOfAsync(this TestStore store, Guid account) =>
        store.ScalarAsync<string>(
            "select string_agg(action, ' ' order by id) from audit_log where actor_id = $1 or resource_id = $1::text",
            account
        );
}
