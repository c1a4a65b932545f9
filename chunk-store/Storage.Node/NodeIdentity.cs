using System.Text.Json;
using System.Text.Json.Serialization;
using Storage.Node.Log.Files;

namespace Storage.Node;

/// <summary>The ids of this node and of its acceptor. The acceptor's promises were made under its id, so the folder keeps them.</summary>
/// <param name="AcceptorId">Generated with the folder. A node with a new folder is a new acceptor, because it does not know the old one's
/// promises.</param>
public sealed record NodeIdentity(string NodeId, string AcceptorId)
{
    private const string FileName = "node.json";

    /// <param name="nodeId"><see langword="null"/> for the folder's id, or a generated one.</param>
    /// <exception cref="InvalidOperationException">The folder belongs to another node.</exception>
    public static NodeIdentity Of(string folder, string? nodeId)
    {
        var path = Path.Combine(folder, FileName);
        if (File.Exists(path))
        {
            var kept = Read(path);
            return nodeId is null || nodeId == kept.NodeId
                ? kept
                : throw new InvalidOperationException(
                    $"DATA_DIR {folder} belongs to node {kept.NodeId}, but NODE_ID is {nodeId}. Set NODE_ID={kept.NodeId}, "
                        + "or give this node an empty folder."
                );
        }

        NodeIdentity identity = new(nodeId ?? $"storage-node-{Guid.NewGuid().ToString("N")[..8]}", Guid.NewGuid().ToString("N"));
        AtomicFile.Replace(
            new FolderDisk(folder),
            FileName,
            JsonSerializer.SerializeToUtf8Bytes(identity, IdentityJson.Default.NodeIdentity)
        );
        return identity;
    }

    private static NodeIdentity Read(string path)
    {
        try
        {
            if (
                JsonSerializer.Deserialize(File.ReadAllBytes(path), IdentityJson.Default.NodeIdentity) is
                { NodeId.Length: > 0, AcceptorId.Length: > 0 } identity
            )
            {
                return identity;
            }
        }
        catch (JsonException)
        {
            // Handled like a file without ids.
        }

        throw new InvalidOperationException(
            $"{path} cannot be read. Restore it: {{\"node_id\":\"...\",\"acceptor_id\":\"...\"}} with the ids that this node always had."
        );
    }
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(NodeIdentity))]
internal sealed partial class IdentityJson : JsonSerializerContext;
