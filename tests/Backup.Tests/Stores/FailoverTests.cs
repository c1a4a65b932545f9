using System.Net;
using System.Net.Http.Json;
using Lifecycle.Store.Workers;
using Npgsql;
using VideoPlatform.Data;

namespace Backup.Tests.Stores;

[Trait("Category", "Stores")]
public sealed class FailoverTests(Servers servers)
{
    /// <summary>The old primary returns as a standby, and clients connect to it again before its name moves.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Services_respond_503_until_they_find_the_new_primary(bool hasOneName)
    {
        await using OwnServer first = new("postgres");
        await using OwnServer second = new("postgres");
        await first.StartHostedAsync();
        await OwnServer.MigrateAsync(first.Owner);
        var primary = $"host=127.0.0.1 port={first.Port} user=postgres password={OwnServer.Password}";
        await Scripts.RunAsync(second.Folder, "pg_basebackup", ["-d", primary, "-D", "pgdata", "-R", "--checkpoint=fast", "--no-sync"]);
        await second.StartAsync();
        await using TcpProxy name = new("127.0.0.1", first.Port);
        var hosts = hasOneName ? $"Port={name.Port}" : $"Host=127.0.0.1:{first.Port},127.0.0.1:{second.Port}";
        await using var platform = await TestPlatform.StartAsync(servers, $"{first.Owner};{hosts}");
        using HttpClient uploads = new() { BaseAddress = await platform.StartUploadsAsync() };
        await using WorkerIdentity worker = new(platform.Store.Database.Source);
        async Task<Exception?> HeartbeatAsync() => await Record.ExceptionAsync(() => worker.BeatAsync(new(1, 0, [], null), Ct));
        await UntilUploadedAsync(uploads);
        Assert.Null(await HeartbeatAsync());

        await first.StopAsync();
        await File.WriteAllTextAsync(Path.Combine(first.Folder, "pgdata", "standby.signal"), "", Ct);
        await first.StartAsync();
        var account = new { email = "a@example.com", password = OwnServer.Password };
        for (var i = 0; i < 6; i++) // more than the pool's broken connections
        {
            Assert.False(await TryUploadAsync(uploads));
            using var registered = await uploads.PostAsJsonAsync("/api/v1/auth/register", account, Ct);
            Assert.Equal(HttpStatusCode.ServiceUnavailable, registered.StatusCode);
            Assert.True(Outages.IsOutage((await HeartbeatAsync())!));
        }

        await Preflights.ExpectAsync("postgres", first.Owner, 1, "The server is read-only");
        await second.ExecuteAsync("select pg_promote()");
        name.MoveTo(second.Port);

        await UntilUploadedAsync(uploads);
        await Poll.UntilAsync(HeartbeatAsync, failure => failure is null, Timely.Within(30), "a heartbeat");
        await using var promoted = NpgsqlDataSource.Create($"{second.Owner};Database=videodb");
        Assert.Equal(2, await promoted.ScalarAsync<long>("select count(*) from jobs", [], Ct));
        await platform.SucceedAsync("backup", platform.Folder("backup"));
    }

    internal static Task UntilUploadedAsync(HttpClient uploads) =>
        Poll.UntilAsync(() => TryUploadAsync(uploads), Timely.Within(30), "an upload");

    /// <returns>False in an outage, which this route's contract reports as a storage failure.</returns>
    private static async Task<bool> TryUploadAsync(HttpClient uploads)
    {
        using MultipartFormDataContent form = new() { { new ByteArrayContent(SessionClient.Random(100)), "file", "a.mp4" } };
        using var response = await uploads.PostAsync("/upload", form, Ct);
        Assert.Matches("videoId|storage-failure|unavailable", await response.Content.ReadAsStringAsync(Ct));
        return response.StatusCode == HttpStatusCode.Created;
    }
}
