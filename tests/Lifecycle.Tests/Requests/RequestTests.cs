using System.Buffers.Text;
using System.Text;
using System.Text.Json;
using Lifecycle.Tests.Webhooks;

namespace Lifecycle.Tests.Requests;

/// <summary>Tests that nothing in a request is silently lost or misread. This part has JSON bodies and queries.</summary>
public sealed partial class RequestTests(SharedStore shared) : IClassFixture<SharedStore>, IAsyncLifetime
{
    private const string Ignored = "X-Ignored-Fields";

    private readonly TestStore _store = shared.Store;
    private ApiHost _host = null!;
    private TestAccount _owner = null!;

    public async ValueTask InitializeAsync()
    {
        _host = await shared.HostAsync();
        _owner = await TestAccount.RegisterAsync(_host, Ct);
    }

    public ValueTask DisposeAsync()
    {
        _owner.Http.Dispose();
        return default;
    }

    [Theory]
    [InlineData("""{"referrer":"example.com","cidr":"10.0.0.0/8","max_height":720}""")]
    [InlineData("""{"Referer":["example.com"],"CIDR":["10.0.0.0/8"],"maxHeight":"720"}""")]
    public async Task A_playback_token_is_restricted_by_the_names_of_its_claims(string json)
    {
        using var response = await SendAsync("POST videos/VIDEO/playback-tokens", json);
        var claims = JsonElement.Parse(
            Base64Url.DecodeFromChars((await response.JsonAsync()).GetProperty("token").GetString()!.Split('.')[1])
        );
        Assert.Equal("""["example.com"] ["10.0.0.0/8"] 720""", Pick(claims, "referrer cidr max_height"));
    }

    [Theory]
    [InlineData("POST videos/VIDEO/playback-tokens", """{"exp":60}""", "exp is not a field")]
    [InlineData("POST videos/VIDEO/playback-tokens", """{"cidr":"10.0.0.1","addresses":[]}""", "addresses was sent twice")]
    [InlineData("POST videos/VIDEO/playback-tokens", """{"cidr":""}""", "addresses must contain")]
    [InlineData("POST videos/VIDEO/playback-tokens?expiresIn=60", "{}", "Send expires_in in the JSON body")]
    [InlineData("POST videos/VIDEO/playback-tokens", """{"download":"no"}""", "download must be true or false")]
    [InlineData("POST upload-tokens", """{"max_size":1}""", "max_size is not a field")]
    [InlineData("POST api-keys", """{"name":"a","scopes":["read"]}""", "scopes is not a field")]
    [InlineData("POST signing-keys", """{"name":"a","expires_in":1}""", "expires_in is not a field")]
    [InlineData("PATCH users/USER", """{"password":"another password"}""", "password is not a field")]
    [InlineData("PATCH videos/VIDEO", """{"private":true}""", "private is not a field")]
    [InlineData("PATCH videos/VIDEO", """{"title":"a","Title":null}""", "title was sent twice")]
    [InlineData("POST uploads/initiate", """{"visibility":"public","Visibility":"private"}""", "visibility was sent twice")]
    [InlineData("POST auth/login", """{"email":"a@example.com","password":12345678}""", "password must be a string")]
    [InlineData("POST videos/VIDEO/transcode", """{"priority":"high"}""", "priority must be a whole number")]
    [InlineData("POST videos/VIDEO/transcode", """{"priority":1.5}""", "priority must be a whole number")]
    [InlineData("POST videos/VIDEO/transcode", """{"bitrate":"2MB"}""", "bitrate must be a number of bit/s")]
    [InlineData("POST videos/VIDEO/transcode", """{"depends_on":[1]}""", "depends_on must be a list of strings")]
    [InlineData("POST videos/VIDEO/transcode", """{"depends_on":null,"dependsOn":["x"]}""", "depends_on must be a list of at most")]
    [InlineData("POST webhooks", """{"events":["job_failed"]}""", "events must be a JSON object")]
    [InlineData("POST webhooks", """{"events":{"jobFailed":null}}""", "events.job_failed must be true or false")]
    [InlineData("GET videos?created_after=01/12/2026", null, "created_after must be in ISO 8601")]
    [InlineData("GET videos?createdBefore=01.12.26", null, "created_before must be in ISO 8601")]
    [InlineData("GET videos?created_after=12:30", null, "created_after must be in ISO 8601")]
    [InlineData("GET videos?scope=all", null, "scope must be")]
    [InlineData("GET jobs?limit=ten", null, "limit must be a whole number")]
    [InlineData("GET jobs?video_id=1", null, "videoId must be")]
    [InlineData("GET jobs?status=queued&Status=failed", null, "status was sent twice")]
    public async Task A_refusal_names_the_field(string route, string? json, string detail)
    {
        await _store.ExecuteAsync("update users set role = 'admin' where id = $1", _owner.Id);
        using var response = await SendAsync(route, json);
        Assert.StartsWith(detail, Pick(await response.ProblemAsync(400, "invalid-field"), "detail"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("POST videos/VIDEO/transcode", """{"outputFormat":"webm"}""", "config.output_format", "webm", null)]
    [InlineData(
        "POST videos/VIDEO/transcode",
        """{"resolution":"720P","OUTPUT_FORMAT":"MP4","bitrate":"2M"}""",
        "config.resolution config.output_format config.bitrate",
        "720p mp4 2000000",
        null
    )]
    [InlineData("POST videos/VIDEO/transcode", "\uFEFF{\"bitrate\":\"800.5 kbps\",\"crf\":20}", "config.bitrate", "800500", "crf")]
    [InlineData(
        "POST videos/VIDEO/transcode",
        """{"output_format":"mkv","outputFormat":"webm"}""",
        "config.output_format",
        "mkv",
        "outputFormat"
    )]
    [InlineData("POST upload-tokens", """{"maxBytes":5,"max_bytes":5,"visibility":"Private"}""", "max_bytes visibility", "5 private", null)]
    [InlineData("PATCH users/USER", """{"dailyQuota":7,"Role":"ADMIN","tier":"Default"}""", "daily_quota tier", "7 default", null)]
    [InlineData(
        "PATCH videos/VIDEO",
        """{"Title":null,"MetaData":{"aB":{"Title":1},"a_b":2}}""",
        "title metadata.aB.Title metadata.a_b",
        "a 1 2",
        null
    )]
    [InlineData(
        "POST webhooks",
        """{"URL":"https://a.example ","events":{"jobFailed":true},"isActive":false}""",
        "url events.job_failed is_active",
        "https://a.example True False",
        null
    )]
    [InlineData("POST videos/VIDEO/restore", """{"visibility":"private"}""", "visibility", "unlisted", "visibility")]
    [InlineData("GET jobs?status=FAILED&video_id=VIDEO&page=2", null, "jobs", "[]", "page")]
    [InlineData("GET videos?status=READY&sort=-createdAt&scope=own", null, "total", "0", null)]
    [InlineData("GET videos?status=Deleted&q=a", null, "total", "0", "q")]
    public async Task Other_spellings_are_honoured_and_unknown_fields_named(
        string route,
        string? json,
        string fields,
        string values,
        string? ignored
    )
    {
        await _store.ExecuteAsync("update users set role = 'admin' where id = $1", _owner.Id);
        using var response = await SendAsync(route, json);
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync(Ct));
        Assert.Equal((values, ignored), (Pick(await response.JsonAsync(), fields), response.Header(Ignored)));
    }

    [Fact]
    public async Task The_patch_of_a_batch_follows_the_same_rule()
    {
        var id = await _store.UploadedAsync(_owner.Id);
        using var response = await SendAsync("POST videos/batch", $$"""{"IDs":["{{id}}"],"Set":{"Visibility":"PRIVATE"} }""");
        Assert.Equal("private", await FieldsAsync($"{id}", "visibility"));
    }

    [Fact]
    public async Task Spaces_count_in_a_password_but_not_around_an_address()
    {
        using var made = await SendAsync("POST auth/register", """{"email":" spaced@example.com","password":"a long password "}""");
        using var right = await SendAsync("POST auth/login", """{"eMail":"Spaced@example.com ","password":"a long password "}""");
        using var wrong = await SendAsync("POST auth/login", """{"email":"spaced@example.com","password":"a long password"}""");
        Assert.Equal((201, 200, 401), ((int)made.StatusCode, (int)right.StatusCode, (int)wrong.StatusCode));
    }

    [Fact]
    public async Task The_names_of_ignored_fields_are_escaped_and_bounded()
    {
        var names = Enumerable.Range(0, 200).Select(i => $"{i}{new string('é', 200)}").Prepend("a,\r\nb: é");
        using var response = await SendAsync(
            "POST videos/VIDEO/transcode",
            JsonSerializer.Serialize(names.ToDictionary(name => name, _ => 1))
        );
        Assert.Equal(201, (int)response.StatusCode);
        Assert.Matches(@"^a%2C%0D%0Ab%3A%20%C3%A9(, \d+(%C3%A9){10}\.\.\.){15}, \.\.\.$", response.Header(Ignored));
    }

    [Fact]
    public async Task Any_value_of_any_field_is_accepted_or_refused_by_name()
    {
        Random random = new(1);
        string[] names = ["max_bytes", "expires_in", "title", "tags", "visibility", "description"];
        var values =
            """null true 0 -1 1e3 1e99 0.5 99999999999999999999 "" "70" "a,b" "\u0000" [] [null] [[]] ["a"] {} {"a":1,"a":2}""".Split(' ');
        for (var i = 0; i < Amount.Of(usual: 60, full: 200); i++)
        {
            var name = names[random.Next(names.Length)];
            var spelled = string.Concat(
                name.Select(letter => random.Next(2) == 0 ? $"{letter}" : $"{letter}".Trim('_').ToUpperInvariant())
            );
            var json = $$"""{"{{spelled}}":{{values[random.Next(values.Length)]}} }""";
            using var response = await SendAsync("POST upload-tokens", json);
            if (!response.IsSuccessStatusCode)
            {
                Assert.Contains(name, Pick(await response.ProblemAsync(400, "invalid-field"), "detail"), StringComparison.Ordinal);
            }
        }
    }

    private static string Pick(JsonElement body, string paths) =>
        string.Join(' ', paths.Split(' ').Select(path => path.Split('.').Aggregate(body, (parent, name) => parent.GetProperty(name))));

    private async Task<string> FieldsAsync(string id, string paths = "title description tags visibility") =>
        Pick(await _owner.GetAsync($"/api/v1/videos/{id}", Ct), paths);

    /// <param name="route">A method and a path, in which VIDEO stands for a new video and USER for the account.</param>
    private async Task<HttpResponseMessage> SendAsync(string route, string? json)
    {
        var video = route.Contains("VIDEO", StringComparison.Ordinal) ? await _store.UploadedAsync(_owner.Id) : default;
        var parts = route
            .Replace("VIDEO", $"{video}", StringComparison.Ordinal)
            .Replace("USER", $"{_owner.Id}", StringComparison.Ordinal)
            .Split(' ');
        using HttpRequestMessage request = new(new(parts[0]), $"/api/v1/{parts[1]}")
        {
            Content = json is null ? null : new StringContent(json, Encoding.UTF8, "application/json"),
        };
        return await _owner.Http.SendAsync(request, Ct);
    }
}
