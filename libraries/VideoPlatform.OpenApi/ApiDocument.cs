using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Hosting.Internal;

namespace VideoPlatform.OpenApi;

/// <summary>The OpenAPI document of a service. A subclass says what all routes of the service have in common.</summary>
/// <param name="naming">How the service names JSON members.</param>
public abstract class ApiDocument(string title, string version, JsonNamingPolicy naming)
{
    private const string DefaultName = "v1";

    private Task<byte[]>? _bytes;
    private object? _lock;

    protected abstract string Description { get; }

    /// <summary>Whether responses leave out members that are null.</summary>
    protected internal virtual bool OmitsNulls => true;

    /// <summary>Generates the document on the first call.</summary>
    public Task<byte[]> BytesAsync(EndpointDataSource routes) =>
        LazyInitializer.EnsureInitialized(ref _bytes, ref _lock, () => GenerateAsync(routes));

    /// <summary>Override this with the same call to use XML comments: they are compiled into the project that makes the call.</summary>
    protected virtual void AddGenerator(IServiceCollection services) => services.AddOpenApi();

    /// <returns>A published name that differs from the type's, or <see langword="null"/>.</returns>
    protected internal virtual string? SchemaName(string typeName) => null;

    protected internal abstract ParameterDoc PathParameter(string name);

    /// <summary>Adds what follows from the route's path and other metadata: credentials and common errors.</summary>
    protected internal abstract void Derive(OperationDoc operation, RouteEndpoint route);

    /// <summary>Runs after all routes are written.</summary>
    protected virtual Task CompleteAsync(OpenApiDocument document, DocumentWriter writer) => Task.CompletedTask;

    /// <summary>Gives the generator its own container, so that a service does not load it at start.</summary>
    private async Task<byte[]> GenerateAsync(EndpointDataSource routes)
    {
        var services = new ServiceCollection().AddLogging().AddRouting().AddSingleton<IHostEnvironment>(new HostingEnvironment());
        AddGenerator(services);
        services.ConfigureHttpJsonOptions(json => json.SerializerOptions.PropertyNamingPolicy = naming);
        services.ConfigureHttpJsonOptions(json => json.SerializerOptions.NumberHandling = JsonNumberHandling.Strict);
        services.Configure<OpenApiOptions>(DefaultName, options => options.AddDocumentTransformer(TransformAsync));
        await using var provider = services.BuildServiceProvider();
        var generated = await provider.GetRequiredKeyedService<IOpenApiDocumentProvider>(DefaultName).GetOpenApiDocumentAsync();
        return Encoding.UTF8.GetBytes($"{await generated.SerializeAsJsonAsync(OpenApiSpecVersion.OpenApi3_1)}\n");

        async Task TransformAsync(OpenApiDocument document, OpenApiDocumentTransformerContext context, CancellationToken _)
        {
            (document.Info.Title, document.Info.Version, document.Info.Description) = (title, version, Description);
            document.Servers = [new() { Url = "/", Description = "The gateway" }];
            DocumentWriter writer = new(document, new(this, document, context));
            await writer.AddRoutesAsync(this, [.. routes.Endpoints.OfType<RouteEndpoint>()]);
            await CompleteAsync(document, writer);
        }
    }
}
