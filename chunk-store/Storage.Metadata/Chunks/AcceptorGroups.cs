using Storage.Metadata.Nodes;

namespace Storage.Metadata.Chunks;

/// <summary>
/// Chooses a chunk's acceptors. The first proposal fixes them, whichever nodes later commits name. Chunks of one video get the same ones,
/// so that their commits share messages and fsyncs.
/// </summary>
internal sealed class AcceptorGroups(NodeDirectory directory, NodeProber prober)
{
    public async Task<IReadOnlyList<string>> ChooseAsync(string videoId, CancellationToken ct)
    {
        List<string> natives = [];
        foreach (var node in (await directory.CurrentAsync(ct)).Healthy)
        {
            if (await prober.IsNativeAsync(node, ct) is true)
            {
                natives.Add(node.Acceptor);
            }
        }

        return Placement.Choose(videoId, natives, SizeFor(natives.Count));
    }

    /// <summary>
    /// Three acceptors. With one or two native nodes, one: two would tolerate no more failures. With none, Postgres alone decides.
    /// </summary>
    internal static int SizeFor(int natives) =>
        natives >= ChunkLimits.Acceptors ? ChunkLimits.Acceptors
        : natives == 0 ? 0
        : 1;
}
