namespace Storage.Protocol.Chunks;

/// <summary>Too few nodes returned or accepted a chunk. A retry can succeed later.</summary>
public sealed class ChunkUnavailableException(string chunkId, string reason) : Exception($"Chunk {chunkId}: {reason}");
