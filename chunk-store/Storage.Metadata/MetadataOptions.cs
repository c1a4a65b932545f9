using System.ComponentModel.DataAnnotations;

namespace Storage.Metadata;

public sealed class MetadataOptions
{
    public const string Section = "Metadata";

    /// <summary>While a credential is replaced, it has two values.</summary>
    private const string LongParts = @"[^|]{16,}(\|[^|]{16,})*";

    /// <summary>The secret shared with the nodes, sent as <c>Authorization: Bearer</c> in both directions.</summary>
    [MinLength(16, ErrorMessage = "Metadata:NodeCredential must have at least 16 characters.")]
    [RegularExpression(LongParts, ErrorMessage = "Metadata:NodeCredential must have at least 16 characters on each side of a |.")]
    public string? NodeCredential { get; set; }

    /// <summary>For workers, which add and remove videos.</summary>
    [MinLength(16, ErrorMessage = "Metadata:WriterCredential must have at least 16 characters.")]
    [RegularExpression(LongParts, ErrorMessage = "Metadata:WriterCredential must have at least 16 characters on each side of a |.")]
    public string? WriterCredential { get; set; }

    /// <summary>For operators, who delete videos, change their status, override their redundancy, and decommission nodes.</summary>
    [MinLength(16, ErrorMessage = "Metadata:OperatorCredential must have at least 16 characters.")]
    [RegularExpression(LongParts, ErrorMessage = "Metadata:OperatorCredential must have at least 16 characters on each side of a |.")]
    public string? OperatorCredential { get; set; }

    /// <summary>Accepts changes without a credential, even outside Development. For closed networks.</summary>
    public bool Open { get; set; }

    internal StoreCredentials Credentials =>
        new(Open, (StoreRole.Node, NodeCredential), (StoreRole.Writer, WriterCredential), (StoreRole.Operator, OperatorCredential));

    /// <summary>The URL at which clients read whole erasure-coded chunks. Defaults to the address of the manifest request.</summary>
    [RegularExpression("^https?://[^ ]+$", ErrorMessage = "Metadata:PublicUrl must be an http or https URL, for example http://host:8080.")]
    public string? PublicUrl { get; set; }

    /// <summary>Additional node addresses, each as <c>URL=NODE_ID</c>. Others are identified by <c>/ping</c>.</summary>
    public IList<string> Aliases { get; } = [];

    /// <summary>Seconds without a heartbeat or answered probe until a node is degraded.</summary>
    [Range(0.1, 3600)]
    public double DegradedAfterSeconds { get; set; } = 10;

    /// <summary>Seconds until the node is down. Its copies are then recreated on other nodes.</summary>
    [Range(0.2, 7200)]
    public double DownAfterSeconds { get; set; } = 20;

    [Range(0.1, 60)]
    public double ProbeSeconds { get; set; } = 3;

    [Range(0.1, 60)]
    public double ProbeTimeoutSeconds { get; set; } = 2;

    [Range(1, 1024)]
    public int ConcurrentProbes { get; set; } = 16;

    /// <summary>Interval of repairs and audits. Twice as long for removals and reconciliation, three times for conversions.</summary>
    [Range(0.1, 60)]
    public double RepairSeconds { get; set; } = 5;

    /// <summary>Chunks repaired or converted in parallel.</summary>
    [Range(1, 256)]
    public int ConcurrentRepairs { get; set; } = 8;

    /// <summary>
    /// Chunks per audit, which checks that nodes still have their copies. Nodes with too few objects are audited faster. 0 disables audits.
    /// </summary>
    [Range(0, 10_000)]
    public int AuditedPerLook { get; set; } = 64;

    /// <summary>Converts chunks between replication and erasure coding as their video's popularity changes.</summary>
    public bool Conversions { get; set; } = true;

    /// <summary>How long a video must be active before its chunks are converted.</summary>
    [Range(0, 86_400)]
    public double SettlingSeconds { get; set; } = 180;

    /// <summary>
    /// Replicated chunks are erasure-coded below this many views. It is less than the replication threshold, so that a video near it is not
    /// converted back and forth.
    /// </summary>
    [Range(0, 1000)]
    public int CodedBelowViews { get; set; } = 900;

    /// <summary>How long old copies stay readable after a conversion, for clients with an older manifest.</summary>
    [Range(0, 86_400)]
    public double RemovalGraceSeconds { get; set; } = 600;

    /// <summary>Chunks read in parallel for clients, repairs and conversions. Others wait.</summary>
    [Range(1, 256)]
    public int ConcurrentReads { get; set; } = 16;
}

/// <summary>Rules that involve several settings or the environment.</summary>
internal sealed class MetadataOptionsRules(IHostEnvironment environment) : IValidateOptions<MetadataOptions>
{
    public ValidateOptionsResult Validate(string? name, MetadataOptions options) =>
        options switch
        {
            { NodeCredential: null, Open: false } when !environment.IsDevelopment() => ValidateOptionsResult.Fail(
                "Metadata:NodeCredential is not set, so anyone could register nodes and commit chunks. "
                    + "Set it to the nodes' Node:Credential, or set Metadata:Open to true on a closed network."
            ),
            _ when options.DownAfterSeconds <= options.DegradedAfterSeconds => ValidateOptionsResult.Fail(
                "Metadata:DownAfterSeconds must be greater than Metadata:DegradedAfterSeconds."
            ),
            _ when options.Aliases.Any(alias => alias.LastIndexOf('=') <= 0) => ValidateOptionsResult.Fail(
                "Metadata:Aliases has an invalid entry. Use URL=NODE_ID, for example http://storage-node-1:8081=storage-node-1."
            ),
            _ => ValidateOptionsResult.Success,
        };
}
