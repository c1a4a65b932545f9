using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Storage.Metadata;
using Storage.Node;
using VideoPlatform.OpenApi;

namespace Streaming.Tests.Contract;

/// <summary>
/// Checks docs/administering/routes.tsv and docs/openapi against the streaming and storage services. They are built, not started.
/// </summary>
public sealed class RouteTableTests
{
    [Fact]
    public async Task Every_route_has_its_row_in_the_table_of_who_may_and_the_OpenAPI_documents_are_current()
    {
        var folder = Directory.CreateTempSubdirectory("routes-");
        await CheckAsync(
            "Streaming.Api",
            Api.StreamingApi.Build([
                "--ConnectionStrings:videodb=Host=nowhere",
                "--ConnectionStrings:messaging=amqp://nowhere",
                "--ConnectionStrings:storage=Endpoint=http://nowhere;AccessKey=a;SecretKey=s;Bucket=b",
            ]),
            ("streaming-api", new Api.StreamingDocument())
        );
        await CheckAsync(
            "Storage.Metadata",
            StorageMetadata.Build(["--ConnectionStrings:storagedb=Host=nowhere"]),
            ("storage-metadata", new MetadataDocument())
        );
        await CheckAsync("Storage.Node", StorageNode.Build([$"--DATA_DIR={folder.FullName}", "--Node:Open=true"]));
        folder.Delete(recursive: true);
    }

    private static async Task CheckAsync(string service, WebApplication app, (string Name, ApiDocument Document)? api = null)
    {
        await using (app)
        {
            using CompositeEndpointDataSource routes = new(((IEndpointRouteBuilder)app).DataSources);
            RouteTable.Check(service, routes.Endpoints);
            if (api is var (name, document))
            {
                await ApiDocuments.CheckAsync($"docs/openapi/{name}.json", Encoding.UTF8.GetString(await document.BytesAsync(routes)));
            }
        }
    }
}
