namespace VideoPlatform.OpenApi;

/// <summary>Creates the schemas of the body types. Each object type appears once, among the components.</summary>
public sealed class Schemas(ApiDocument api, OpenApiDocument document, OpenApiDocumentTransformerContext context)
{
    // Metadata that the framework adds to its schemas.
    private const string IdKey = "x-schema-id";
    private const string NullableKey = "x-is-nullable-property";

    /// <summary>Adds the type's schema and those that it uses to the document, and returns a reference to it.</summary>
    public async Task<IOpenApiSchema> OfAsync(Type type) => Take(await context.GetOrCreateSchemaAsync(type), out _);

    /// <param name="found">The schema as the framework created it.</param>
    /// <param name="nullable">
    /// Whether the schema allows null. Such a member is not required.
    /// </param>
    private IOpenApiSchema Take(IOpenApiSchema found, out bool nullable)
    {
        nullable = false;
        if (found is not OpenApiSchema schema)
        {
            return found;
        }

        nullable = schema.Metadata?.TryGetValue(NullableKey, out var marked) == true && marked is true;

        if (schema.OneOf is { Count: 2 } choice && choice.Any(IsNull))
        {
            nullable = true;
            return Take(choice.Single(one => !IsNull(one)), out _);
        }

        if (schema.Type is { } types)
        {
            nullable |= types.HasFlag(JsonSchemaType.Null);
            schema.Type = api.OmitsNulls || schema.Properties is { Count: > 0 } ? types & ~JsonSchemaType.Null : types;
        }

        if (schema.Items is { } items)
        {
            schema.Items = Take(items, out _);
        }

        if (schema.AdditionalProperties is { } values)
        {
            schema.AdditionalProperties = Take(values, out _);
        }

        return schema.Properties is { Count: > 0 } ? Component(schema) : schema;
    }

    private OpenApiSchemaReference Component(OpenApiSchema schema)
    {
        var id =
            schema.Metadata?.TryGetValue(IdKey, out var named) == true && named is string { Length: > 0 } text
                ? api.SchemaName(text) ?? text
                : throw new InvalidOperationException("A body type has no schema name. Use a named record.");
        document.Components ??= new();
        document.Components.Schemas ??= new Dictionary<string, IOpenApiSchema>();
        if (document.Components.Schemas.TryAdd(id, schema))
        {
            schema.Required = new SortedSet<string>(StringComparer.Ordinal);
            foreach (var (name, property) in schema.Properties!.ToList())
            {
                schema.Properties![name] = Take(property, out var nullable);
                if (!nullable && schema.Properties[name] is not OpenApiSchema { Type: null })
                {
                    schema.Required.Add(name);
                }
            }
        }

        return new(id, document);
    }

    private static bool IsNull(IOpenApiSchema schema) => schema.Type == JsonSchemaType.Null;
}
