using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;
using Scalar.AspNetCore;

namespace VideoPlatform.Management.OpenApi;

/// <summary>
/// Serves the OpenAPI documents of the platform and of this service. The latter is identical to docs/openapi/upload-api.json.
/// </summary>
public static class OpenApiRoutes
{
    private const string Name = "upload-api";

    /// <param name="features">The operations and events of all features, in the order of the document's tags.</param>
    public static IServiceCollection AddApiDocument(this IServiceCollection services, IReadOnlyList<FeatureDoc> features)
    {
        services.AddOpenApi(Name, options =>
        {
            options.OpenApiVersion = OpenApiSpecVersion.OpenApi3_1;
            options.ShouldInclude = _ => false; // DocumentWriter adds the operations
            options.AddDocumentTransformer(new DocumentWriter(features));
        });
        return services.AddSingleton<ApiDocument>();
    }

    public static void MapApiDocument(this IEndpointRouteBuilder routes)
    {
        routes
            .MapGet("/api/v1/openapi.json", async (ApiDocument document, CancellationToken ct) =>
                TypedResults.Bytes(await document.BytesAsync(ct), "application/json")
            )
            .AllowAnonymous();

        routes
            .MapGet("/openapi.json", async (ApiDocument document, CancellationToken ct) =>
                TypedResults.Bytes(await document.PlatformAsync(ct), "application/json")
            )
            .AllowAnonymous();

        // The API reference for people. It loads no assets from third parties and sends them no data.
        routes
            .MapScalarApiReference("/docs", page =>
                page.WithTitle("VideoPlatform")
                    .DisableDefaultFonts()
                    .DisableTelemetry()
                    .DisableAgent()
                    .DisableMcp()
                    .HideDeveloperTools()
                    .AddDocument("platform", "VideoPlatform", "/openapi.json")
            )
            .AllowAnonymous();
    }

    /// <summary>Renders each document once per process.</summary>
    internal sealed class ApiDocument([FromKeyedServices(Name)] IOpenApiDocumentProvider documents)
    {
        private readonly Lazy<Task<byte[]>> _bytes = new(async () =>
        {
            var document = await documents.GetOpenApiDocumentAsync(CancellationToken.None);
            using MemoryStream stream = new();
            await document.SerializeAsJsonAsync(stream, OpenApiSpecVersion.OpenApi3_1, CancellationToken.None);
            stream.WriteByte((byte)'\n');
            return stream.ToArray();
        });

        private byte[]? _platform;

        public Task<byte[]> BytesAsync(CancellationToken ct) => _bytes.Value.WaitAsync(ct);

        /// <summary>Includes playback, live streams and the chunk store; see <see cref="PlatformDocument"/>.</summary>
        public async Task<byte[]> PlatformAsync(CancellationToken ct) => _platform ??= PlatformDocument.Of(await BytesAsync(ct));
    }
}
