using System.Text.Json;
using VideoPlatform.AppHost.Running;

namespace AppHost.Tests.Releases;

/// <summary>Writes endpoints.json from given addresses. <see cref="StoredDataTests"/> compares the file of a running platform.</summary>
public sealed class EndpointsFileTests : IDisposable
{
    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Theory]
    [MemberData(nameof(SurfaceTests.Commits), MemberType = typeof(SurfaceTests))]
    public async Task The_file_has_the_keys_and_shapes_of_a_release(string commit)
    {
        // That release has one address for each resource, and no lists.
        var addresses = ReleaseRecords
            .Read("09ba5978", ReleaseRecords.EndpointsFile)
            .ToDictionary(
                key => key.Subject.Replace("-N", "-1", StringComparison.Ordinal),
                key => key.Item.Replace("HOST:PORT", "127.0.0.1:8000", StringComparison.Ordinal)
            );
        addresses["dashboard"] = "http://127.0.0.1:8000"; // later releases have it

        await EndpointsFile.WriteAsync(_file, addresses, Ct);

        ReleaseRecords.AssertKept(commit, ReleaseRecords.EndpointsFile, EndpointShapes.Of(await File.ReadAllTextAsync(_file, Ct)));
    }

    [Fact]
    public async Task A_list_is_in_the_order_of_the_replicas()
    {
        var nodes = Enumerable.Range(1, 11).Select(i => (Name: $"storage-node-{i}", Address: $"http://127.0.0.1:{9000 - i}")).ToList();

        await EndpointsFile.WriteAsync(_file, Enumerable.Reverse(nodes).ToDictionary(), Ct);

        var list = JsonElement.Parse(await File.ReadAllTextAsync(_file, Ct)).GetProperty("storage-node");
        Assert.Equal(nodes.Select(node => node.Address), list.Deserialize<string[]>());
    }
}
