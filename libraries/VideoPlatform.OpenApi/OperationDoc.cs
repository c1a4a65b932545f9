namespace VideoPlatform.OpenApi;

/// <param name="Type"><see langword="null"/> for bytes.</param>
/// <param name="FileField">The field of a form that contains the file.</param>
public sealed record BodyDoc(string MediaType, Type? Type = null, string? Example = null, string? FileField = null)
{
    public const string Json = "application/json";

    /// <summary>The optional fields of a form.</summary>
    public IReadOnlyList<string> TextFields { get; init; } = [];
}

public sealed record ResponseDoc(string Status, string Description, BodyDoc? Body = null, params IReadOnlyList<string> Headers);

/// <summary>Endpoint metadata with what a handler's signature does not show: prose, examples, headers and errors.</summary>
public sealed record OperationDoc(string Id, string Summary, string? Method = null)
{
    public string? Description { get; private set; }
    public BodyDoc? Request { get; private set; }
    public bool IsRequestOptional { get; private set; }
    public IReadOnlyList<ParameterDoc> Parameters { get; private set; } = [];
    public IReadOnlyList<ResponseDoc> Responses { get; set; } = [];
    public IReadOnlyList<Problem> Problems { get; set; } = [];

    /// <summary>Names of security schemes, any of which is sufficient. <see langword="null"/> stands for no credential.</summary>
    public IReadOnlyList<string?> Security { get; set; } = [];

    /// <summary>Whether problems have the headers of the rate limit.</summary>
    public bool IsRateLimited { get; set; }

    /// <summary>Appends sentences to the description.</summary>
    public OperationDoc Note(string text) => Change(() => Description = $"{Description} {text}".TrimStart());

    public OperationDoc Reads(params IReadOnlyList<ParameterDoc> parameters) => Change(() => Parameters = [.. Parameters, .. parameters]);

    public OperationDoc Query(string name, string description, params IReadOnlyList<string> values) =>
        Reads(new ParameterDoc(name, "query", description, Values: values));

    public OperationDoc Query<T>(string name, string? description = null, bool required = false) =>
        Reads(new ParameterDoc(name, "query", description, typeof(T), required));

    public OperationDoc Header(string name, string description, bool required = false) =>
        Reads(new ParameterDoc(name, "header", description, IsRequired: required));

    public OperationDoc Takes(BodyDoc body, bool optional = false) => Change(() => (Request, IsRequestOptional) = (body, optional));

    public OperationDoc Takes<T>(string example, bool optional = false) => Takes(new(BodyDoc.Json, typeof(T), example), optional);

    public OperationDoc TakesForm(string fileField, IReadOnlyList<string> textFields) =>
        Takes(new("multipart/form-data", FileField: fileField) { TextFields = textFields });

    public OperationDoc Returns(ResponseDoc response) => Change(() => Responses = [.. Responses, response]);

    public OperationDoc Returns(int status, string description, BodyDoc? body = null) => Returns(new($"{status}", description, body));

    public OperationDoc Returns<T>(int status, string description, string? example = null, string mediaType = BodyDoc.Json) =>
        Returns(status, description, new(mediaType, typeof(T), example));

    /// <summary>Sets the example of the last response.</summary>
    public OperationDoc WithExample(string example) => ChangeLast(last => last with { Body = last.Body! with { Example = example } });

    /// <summary>Adds <see cref="Headers"/> to the last response.</summary>
    public OperationDoc WithHeaders(params string[] names) => ChangeLast(last => last with { Headers = [.. last.Headers, .. names] });

    /// <summary>Adds the route's own problems. Its <see cref="ApiDocument"/> adds those that routes share.</summary>
    public OperationDoc Fails(params IReadOnlyList<Problem> problems) => Change(() => Problems = [.. Problems, .. problems]);

    private OperationDoc ChangeLast(Func<ResponseDoc, ResponseDoc> change) =>
        Change(() => Responses = [.. Responses.SkipLast(1), change(Responses[^1])]);

    private OperationDoc Change(Action change)
    {
        change();
        return this;
    }
}
