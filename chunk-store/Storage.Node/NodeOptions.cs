using System.ComponentModel.DataAnnotations;

namespace Storage.Node;

/// <summary>The environment variables of the V-Stack API, and the settings under <c>Node</c>.</summary>
public sealed class NodeOptions
{
    public const string Section = "Node";

    /// <summary>
    /// <c>DATA_DIR</c>: the folder of this node alone. The default is <c>STATE_DIRECTORY</c>, which systemd and the AppHost set.
    /// </summary>
    [Required(ErrorMessage = "DATA_DIR is not set. Set it to the folder for this node's chunks, which no other node may use.")]
    public string DataDir { get; set; } = "";

    /// <summary><c>NODE_ID</c>. The default is the id in the folder, or a generated one.</summary>
    [RegularExpression(
        "[A-Za-z0-9._-]{1,64}",
        ErrorMessage = "NODE_ID must consist of 1 to 64 letters, digits, dots, underscores and hyphens."
    )]
    public string? NodeId { get; set; }

    /// <summary>
    /// <c>NODE_URL</c>: the address at which other services reach this node. The default is the address that it listens on.
    /// </summary>
    [RegularExpression(
        "https?://.+",
        ErrorMessage = "NODE_URL, the address at which other services reach this node, must begin with http:// or https://."
    )]
    public string? NodeUrl { get; set; }

    /// <summary><c>METADATA_SERVICE_URL</c>. Without it, the node does not register.</summary>
    [RegularExpression(
        "https?://.+",
        ErrorMessage = "METADATA_SERVICE_URL must begin with http:// or https://. Omit it to run the node without a metadata service."
    )]
    public string? MetadataServiceUrl { get; set; }

    /// <summary>The bearer token for PUT, DELETE and /consensus here, and for the metadata service.</summary>
    public string? Credential { get; set; }

    /// <summary>The workers' bearer token, which PUT and DELETE accept too.</summary>
    public string? WriterCredential { get; set; }

    /// <summary>Allows writes without a credential outside of development environments.</summary>
    public bool Open { get; set; }

    internal StoreCredentials Credentials => new(Open, (StoreRole.Node, Credential), (StoreRole.Writer, WriterCredential));

    /// <summary>The approximate size at which a new superblock is begun, in bytes.</summary>
    [Range(64L << 10, 1L << 30)]
    public long SuperblockBytes { get; set; } = 256L << 20;

    /// <summary>Concurrent PUTs, each with a buffer of 2 MiB. Further ones are answered with 503.</summary>
    [Range(1, 1024)]
    public int ConcurrentWrites { get; set; } = 32;

    /// <summary>Concurrent GETs, each with a buffer of 2 MiB. Further ones are answered with 503.</summary>
    [Range(1, 1024)]
    public int ConcurrentReads { get; set; } = 64;

    /// <summary>Open client connections.</summary>
    [Range(1, 1_000_000)]
    public int Connections { get; set; } = 2048;

    /// <summary>Seconds between two heartbeats. The metadata service marks a node as degraded after 10 s without one.</summary>
    [Range(0.05, 10)]
    public double HeartbeatSeconds { get; set; } = 5;

    /// <summary>Seconds between two rounds of checkpoints and compaction.</summary>
    [Range(0.05, 3600)]
    public double UpkeepSeconds { get; set; } = 30;

    /// <summary>The share of garbage from which a superblock is compacted.</summary>
    [Range(0.05, 1)]
    public double CompactAtGarbage { get; set; } = 0.5;

    /// <summary>The scrub's rate in MiB per second.</summary>
    [Range(0.01, 10_000)]
    public double ScrubMegabytesPerSecond { get; set; } = 8;

    /// <summary>Hours between two scrubs.</summary>
    [Range(0.0001, 8760)]
    public double ScrubHours { get; set; } = 24;
}

/// <summary>Prevents a node that everyone can write to from being started by accident.</summary>
internal sealed class CredentialRule(IHostEnvironment environment) : IValidateOptions<NodeOptions>
{
    public ValidateOptionsResult Validate(string? name, NodeOptions options) =>
        environment.IsDevelopment() || options.Open || !string.IsNullOrEmpty(options.Credential)
            ? ValidateOptionsResult.Success
            : ValidateOptionsResult.Fail(
                "Node:Credential is not set. Set Node__Credential to a secret that the metadata service and the nodes share, "
                    + "or Node__Open=true to allow writes without a credential."
            );
}
