using System.Text.Json;

namespace VideoPlatform.AppHost.Running;

/// <summary>Writes endpoints.json: an address for each resource, and under NAME a list of the replicas NAME-1, NAME-2 and so on.</summary>
internal static class EndpointsFile
{
    private static readonly string[] _lists = ["upload-api", "streaming-api", "processing-worker", "storage-node"];

    public static async Task WriteAsync(string file, IReadOnlyDictionary<string, string> addresses, CancellationToken ct)
    {
        var content = addresses.ToDictionary(address => address.Key, object (address) => address.Value);
        foreach (var name in _lists)
        {
            content[name] = Enumerable
                .Range(1, addresses.Count)
                .Select(replica => addresses.GetValueOrDefault($"{name}-{replica}"))
                .OfType<string>()
                .ToList();
        }

        // Write and rename, so that a reader never finds an incomplete file.
        await File.WriteAllTextAsync($"{file}.new", JsonSerializer.Serialize(content), ct);
        File.Move($"{file}.new", file, overwrite: true);
    }
}
