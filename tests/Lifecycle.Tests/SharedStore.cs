using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;

namespace Lifecycle.Tests;

/// <summary>
/// A database, a bucket and hosts for all tests of a class, which run one after the other. A test uses only its own accounts and videos,
/// or begins with <see cref="EmptyAsync"/>. A test that would disturb others gets its own store from <see cref="Servers"/>.
/// </summary>
public sealed class SharedStore(Servers servers) : IAsyncLifetime
{
    private readonly Dictionary<string, List<ApiHost>> _hosts = new(StringComparer.Ordinal);

    public TestStore Store { get; private set; } = null!;

    public async ValueTask InitializeAsync() => Store = await servers.CreateStoreAsync(Ct);

    /// <summary>Deletes the rows of earlier tests, for a test that claims any task or counts all rows.</summary>
    public async ValueTask EmptyAsync()
    {
        foreach (var table in (string[])["videos", "workers", "webhooks"]) // and, by cascade, all that belongs to them
        {
            // One statement for thousands of videos can outlast the command timeout.
            int deleted;
            do
            {
                deleted = await Store.ExecuteAsync($"delete from {table} where id in (select id from {table} limit 500)");
            } while (deleted > 0);
        }

        await Store.ExecuteAsync("delete from sweeps");
    }

    /// <summary>Returns the host with these settings, and starts it on the first call.</summary>
    public async Task<ApiHost> HostAsync(params (string Name, string Value)[] settings) => (await ReplicasAsync(1, settings))[0];

    /// <summary>Returns at least <paramref name="count"/> hosts with the same settings.</summary>
    public async Task<IReadOnlyList<ApiHost>> ReplicasAsync(int count, params (string Name, string Value)[] settings)
    {
        var key = string.Join('\n', settings);
        if (!_hosts.TryGetValue(key, out var hosts))
        {
            _hosts.Add(key, hosts = []);
        }

        while (hosts.Count < count)
        {
            hosts.Add(await ApiHost.StartAsync(Store, settings));
        }

        return hosts;
    }

    /// <summary>Waits until these videos have no rows, and the bucket has no objects or unfinished uploads without a video.</summary>
    public Task NothingLeftAsync(params IEnumerable<Guid> videos) =>
        Poll.UntilAsync(
            async () =>
            {
                // A PATCH can write after its upload was removed. A worker would clean up after 5 s.
                await Store.ExecuteAsync("update sweeps set due = due - interval '5 s' where video_id not in (select id from videos)");
                await Store.Get<ObjectCleanup>().PassAsync(Ct);
                var objects = Store.Get<ObjectStore>();
                var keys = await objects.ListAsync("", Ct).Select(entry => entry.Key).ToListAsync(Ct);
                keys.AddRange((await objects.ListUploadsAsync("", Ct)).Select(upload => upload.Key));

                var known = await Store.QueryAsync("select id from videos", row => row.GetGuid(0));
                return string.Join(
                    ' ',
                    videos
                        .Intersect(known)
                        .Select(ObjectKeys.Video)
                        .Concat(keys.Where(key => !known.Exists(id => key.StartsWith(ObjectKeys.Video(id), StringComparison.Ordinal))))
                );
            },
            left => left.Length == 0,
            TimeSpan.FromSeconds(30),
            "nothing left"
        );

    public async ValueTask DisposeAsync()
    {
        foreach (var host in _hosts.Values.SelectMany(hosts => hosts))
        {
            await host.DisposeAsync();
        }

        await Store.DisposeAsync();
    }
}
