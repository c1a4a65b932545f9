using System.Net.Http.Json;

namespace Lifecycle.Tests.Access;

/// <summary>Sends every route of every API as five callers, and compares the responses with permissions.txt.</summary>
public sealed class PermissionTests(AllApis apis) : IClassFixture<AllApis>
{
    public static TheoryData<string> Services => [.. RouteTable.Read().Select(row => row.Service).Distinct(StringComparer.Ordinal)];

    [Theory]
    [MemberData(nameof(Services))]
    public async Task Every_route_admits_exactly_the_callers_of_its_row(string service)
    {
        var rows = File.ReadLines(Repository.PathOf("tests/Lifecycle.Tests/Access/permissions.txt"))
            .SkipWhile(line => line != $"[{service}]")
            .Skip(1)
            .TakeWhile(line => line.Length > 0)
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .ToDictionary(cells => $"{cells[5]} {cells[6]}", cells => string.Join(' ', cells[..5]), StringComparer.Ordinal);
        var (address, endpoints) = await apis.GetAsync(service);
        using var http = LocalClient.Create(address);
        object[] accounts = [new { role = "viewer" }, new { role = "user" }, new { disabled = true }, new { role = "admin" }];
        var callers = await Task.WhenAll(accounts.Select(CreateAsync));
        var served = RouteTable
            .Served(endpoints.Endpoints)
            .OrderBy(route => route.Path.Contains("/auth/log", StringComparison.Ordinal))
            .ToList();
        static string RowOf(string method, string path) => $"{(method == "HEAD" ? "GET" : method)} {path}";
        List<string> findings =
        [
            .. rows.Keys.Except(served.Select(route => RowOf(route.Method, route.Path))).Select(row => $"{row} is no route"),
        ];
        foreach (var (method, path, _) in served)
        {
            foreach (var sent in MethodsOf(method, path))
            {
                // The routes that end logins come last, and get API keys.
                var usesKeys = path.Contains("/auth/log", StringComparison.Ordinal);
                var seen = string.Join(
                    ' ',
                    await Task.WhenAll(
                        callers
                            .Prepend(default)
                            .Select(caller =>
                                SendAsync(http, sent, path, usesKeys ? ("X-API-Key", caller.Key) : ("Authorization", caller.Bearer))
                            )
                    )
                );
                if (rows.GetValueOrDefault(RowOf(method, path), "no row") is var expected && seen != expected)
                {
                    findings.Add($"{sent} {path} gives {seen}; permissions.txt has {expected}");
                }
            }
        }

        Assert.True(findings.Count == 0, string.Join('\n', findings));
    }

    private static string[] MethodsOf(string method, string path) =>
        (method, path) switch
        {
            (RouteTable.AnyMethod, "/files") => ["POST"],
            (RouteTable.AnyMethod, "/files/{fileId}") => ["HEAD", "PATCH", "DELETE"],
            (RouteTable.AnyMethod, _) => ["PATCH"],
            _ => [method],
        };

    private static async Task<string> SendAsync(HttpClient http, string method, string template, (string Name, string? Value) credential)
    {
        var path = string.Join(
            '/',
            template
                .Split('/')
                .Select(part =>
                    part == "{id:streamId}" ? "a-stream"
                    : part.StartsWith('{') ? $"{Guid.NewGuid()}"
                    : part
                )
        );
        using HttpRequestMessage request = new(new(method), path == "/streams" ? "/streams?limit=1" : path)
        {
            Headers = { { "Tus-Resumable", "1.0.0" } },
        };
        request.Content = method is "POST" or "PUT" or "PATCH" ? JsonContent.Create(new { }) : null;
        if (credential.Value is not null)
        {
            request.Headers.Add(credential.Name, credential.Value);
        }

        using var response = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, Ct);
        var isUnhealthy = (int)response.StatusCode == 503 && (path == "/ready" || path.Contains("health", StringComparison.Ordinal));
        return (int)response.StatusCode is 401 or 403 or 429 or >= 500 && !isUnhealthy ? $"{(int)response.StatusCode}" : "yes";
    }

    /// <returns>The credentials that a user had before an admin made this change.</returns>
    private async Task<(string? Bearer, string? Key)> CreateAsync(object change)
    {
        var (id, token) = await apis.Host.RegisterAsync(Ct);
        using var user = apis.Host.Client(token);
        using var admin = await apis.Host.AsAdminAsync();
        var key = await user.ExpectAsync("POST api-keys", new { name = "a key" }, "201");
        await admin.ExpectAsync($"PATCH users/{id}", change, "200");
        return ($"Bearer {token}", key.Field("key"));
    }
}
