using Microsoft.OpenApi;

namespace VideoPlatform.Management.OpenApi;

/// <summary>A feature's operations and events, as declared in the feature's folder.</summary>
public sealed record FeatureDoc(string Name, string Description, IReadOnlyList<OperationDoc> Operations)
{
    public IReadOnlyList<EventDoc> Events { get; init; } = [];
}

/// <summary>An event that webhooks can receive.</summary>
public sealed record EventDoc(string Name, string Summary, BodyDoc Body);

/// <summary>Who can call an operation.</summary>
public enum Access
{
    /// <summary>Any account.</summary>
    Account,

    Admin,

    /// <summary>Everyone. With a credential, the result belongs to the account; an invalid credential is refused.</summary>
    Optional,

    Open,
}

/// <summary>Describes the requests and responses of one route. <see cref="OperationWriter"/> adds what applies to all routes.</summary>
/// <param name="Id">Stable name of the operation in generated clients.</param>
public sealed record OperationDoc(string Method, string Path, string Id, string Summary, AnswerDoc Answer)
{
    public Access Access { get; init; }

    /// <summary>Whether an upload token is sufficient too.</summary>
    public bool TakesUploadToken { get; init; }

    public string? Description { get; init; }

    /// <summary>Parameters other than those in the path.</summary>
    public IReadOnlyList<ParameterDoc> Parameters { get; init; } = [];

    public BodyDoc? Request { get; init; }

    public bool IsRequestOptional { get; init; }

    /// <summary>Success responses besides <see cref="Answer"/>.</summary>
    public IReadOnlyList<AnswerDoc> Also { get; init; } = [];

    /// <summary>Problems specific to this route. Those of unknown ids, access, rate limits, bodies and outages are added.</summary>
    public IReadOnlyList<Problem> Problems { get; init; } = [];

    /// <summary>Whether the route transfers media. An account's requests to it do not count against the rate limit.</summary>
    public bool IsDataPlane { get; init; }

    /// <summary>The corresponding HEAD operation, without bodies.</summary>
    public OperationDoc Head() =>
        this with
        {
            Method = "HEAD",
            Id = $"{Id}Head",
            Summary = $"{Summary}: the headers alone",
            Answer = Answer with { Body = null },
            Also = [.. Also.Select(answer => answer with { Body = null })],
        };
}

/// <param name="Headers">Header names, from <see cref="Headers"/>.</param>
public sealed record AnswerDoc(int Status, string Description, BodyDoc? Body = null, params IReadOnlyList<string> Headers);

/// <param name="Type">The body's type, or <see langword="null"/> for bytes and plain text.</param>
/// <param name="Example">An example of the body as sent.</param>
public sealed record BodyDoc(string MediaType, Type? Type, string? Example)
{
    /// <summary>The form field that contains the file.</summary>
    public string? FileField { get; init; }

    public static BodyDoc Json<T>(string example) => new("application/json", typeof(T), example);

    public static BodyDoc Bytes(string mediaType) => new(mediaType, null, null);

    public static BodyDoc Form(string field) => new("multipart/form-data", null, null) { FileField = field };
}

/// <param name="Values">The allowed values; empty if any value is allowed.</param>
public sealed record ParameterDoc(
    string Name,
    ParameterLocation In,
    string Description,
    JsonSchemaType Type = JsonSchemaType.String,
    params IReadOnlyList<string> Values
)
{
    public bool IsRequired { get; init; }

    public string? Format { get; init; }
}
