using Storage.Metadata.Http;
using Storage.Protocol.Erasure;

namespace Storage.Metadata.Chunks;

/// <summary>The validated body of a commit: what a writer claims to have stored, and where.</summary>
/// <param name="NodeUrls">As written in the request, without duplicates.</param>
/// <param name="Fragments">Five, ordered by index; <see langword="null"/> for a replicated chunk.</param>
internal sealed record CommitRequest(
    string ChunkId,
    IReadOnlyList<string> NodeUrls,
    string Checksum,
    int SizeBytes,
    string VideoId,
    int Sequence,
    string Mode,
    IReadOnlyList<FragmentPlace>? Fragments
)
{
    private const int MaxNodes = 16;
    private const int MaxUrl = 512;

    /// <summary>A majority of the named nodes. For fragments, at least as many as restore the chunk.</summary>
    public int Quorum => Math.Max((NodeUrls.Count / 2) + 1, Fragments is null ? 1 : ChunkLimits.DataShards);

    /// <returns><see langword="null"/> if <paramref name="fields"/> has errors.</returns>
    public static CommitRequest? Read(string chunkId, Fields fields)
    {
        var urls = NodeUrlsOf(fields);
        var size = (int)fields.Integer("size_bytes", 1, ChunkLimits.MaxBytes);
        var sequence = (int)fields.Integer("sequence_num", 0, int.MaxValue);
        var mode = fields.Text("redundancy_mode", 1, 64, RedundancyMode.Replication);
        if (!RedundancyMode.IsValid(mode))
        {
            fields.Refuse("redundancy_mode", "Input should be 'replication' or 'erasure_coding'", "enum");
        }

        var video = Ids.NormalizeVideo(fields.Text("video_id", 1, 64));
        if (video is null && fields.AreValid)
        {
            fields.Refuse("video_id", "String should match pattern '^[A-Za-z0-9_-]{1,64}$'", "string_pattern_mismatch");
        }

        if (!Protocol.Checksum.TryParse(fields.Text("checksum", 1, 128), out var checksum) && fields.AreValid)
        {
            fields.Refuse("checksum", "Input should be a SHA-256 of 64 hex digits", "value_error");
        }

        var fragments = mode == RedundancyMode.ErasureCoding && fields.AreValid ? FragmentsOf(fields, size) : null;
        return fields.AreValid ? new(chunkId, urls, checksum, size, video!, sequence, mode, fragments) : null;
    }

    private static List<string> NodeUrlsOf(Fields fields)
    {
        List<string> urls = [];
        foreach (var element in fields.List("node_urls", MaxNodes))
        {
            if (element.ValueKind == JsonValueKind.String && element.GetString() is { Length: > 0 and <= MaxUrl } url)
            {
                urls.Add(url);
            }
            else
            {
                fields.Refuse("node_urls", "Input should be a valid string", "string_type");
            }
        }

        return [.. urls.Distinct()];
    }

    private static List<FragmentPlace> FragmentsOf(Fields fields, int chunkBytes)
    {
        var elements = fields.List("fragments_metadata", ChunkLimits.TotalShards);
        var shardBytes = ErasureCode.ShardBytes(chunkBytes);
        List<FragmentPlace> fragments = [];
        for (var i = 0; i < elements.Count && elements[i].ValueKind == JsonValueKind.Object; i++)
        {
            Fields fragment = new(elements[i], "body", "fragments_metadata", $"{i}");
            var id = fragment.Text("fragment_id", 1, 64);
            var index = (int)fragment.Integer("fragment_index", 0, ChunkLimits.TotalShards - 1);
            var url = fragment.Text("node_url", 1, MaxUrl);
            var size = (int)fragment.Integer("size_bytes", 1, ChunkLimits.MaxBytes);
            var isHex = Protocol.Checksum.TryParse(fragment.Text("checksum", 1, 128), out var checksum);
            if (!isHex || !ChunkNames.IsValid(id) || size != shardBytes)
            {
                fragment.Refuse(
                    "fragment_id",
                    $"A fragment of this chunk needs a valid id, a SHA-256 checksum, and a size of {shardBytes} bytes",
                    "value_error"
                );
            }

            fields.AddErrorsOf(fragment);
            fragments.Add(new(id, index, url, size, checksum));
        }

        if (
            fields.AreValid
            && (
                fragments.DistinctBy(fragment => fragment.Index).Count() != ChunkLimits.TotalShards
                || fragments.DistinctBy(fragment => fragment.FragmentId).Count() != ChunkLimits.TotalShards
            )
        )
        {
            fields.Refuse(
                "fragments_metadata",
                "Five fragments with different ids are required, one for each index from 0 to 4",
                "value_error"
            );
        }

        return [.. fragments.OrderBy(fragment => fragment.Index)];
    }
}
