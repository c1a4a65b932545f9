namespace Storage.Protocol.Chunks;

/// <summary>How a chunk is stored, in the V-Stack API's terms.</summary>
public static class RedundancyMode
{
    /// <summary>Three full copies.</summary>
    public const string Replication = "replication";

    /// <summary>Three data and two parity fragments, on five nodes.</summary>
    public const string ErasureCoding = "erasure_coding";

    public static bool IsValid(string mode) => mode is Replication or ErasureCoding;
}
