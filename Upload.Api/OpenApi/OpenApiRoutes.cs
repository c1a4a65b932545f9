using Scalar.AspNetCore;

namespace Upload.Api.OpenApi;

/// <summary>
/// Serves the OpenAPI documents of the platform and of this service. The latter is identical to docs/openapi/upload-api.json.
/// </summary>
internal static class OpenApiRoutes
{
    public static void MapApiDocument(this IEndpointRouteBuilder routes)
    {
        UploadDocument own = new();
        byte[]? whole = null;
        Map("/api/v1/openapi.json", "getDocument", "this service", bytes => bytes);
        Map("/openapi.json", "getWholeDocument", "the whole platform", bytes => whole ??= PlatformDocument.Of(bytes));

        void Map(string path, string id, string subject, Func<byte[], byte[]> extend) =>
            routes
                .MapGet(path, async (EndpointDataSource all) => TypedResults.Bytes(extend(await own.BytesAsync(all)), BodyDoc.Json))
                .AllowAnonymous()
                .WithTags("Monitoring")
                .Describe(id, $"Get the OpenAPI document of {subject}")
                .Returns<JsonElement>(200, "OpenAPI 3.1.", """{"openapi":"3.1.2"}""");

        // The API reference for people. It loads no assets from third parties and sends them no data.
        routes
            .MapScalarApiReference("/docs", page =>
                page.WithTitle("VideoPlatform")
                    .DisableDefaultFonts()
                    .DisableTelemetry()
                    .DisableAgent()
                    .DisableMcp()
                    .HideDeveloperTools()
                    .HideOpenInAiLinks()
                    .AddHeadContent(ReferenceHead.Html)
                    .AddDocument("platform", "VideoPlatform", "/openapi.json")
            )
            .AllowHead()
            .AllowAnonymous();
    }
}
