using System.Xml.Linq;

namespace AppHost.Tests;

/// <summary>Checks that the packages required for the platform are referenced and used.</summary>
public sealed class PackagesTests
{
    [Theory]
    [InlineData("Aspire.Hosting.AppHost", "VideoPlatform.AppHost/AppHost.cs", "DistributedApplication.CreateBuilder")]
    [InlineData("Aspire.Hosting.PostgreSQL", "VideoPlatform.AppHost/Stores.cs", "AddPostgres(")]
    [InlineData("Aspire.Hosting.RabbitMQ", "VideoPlatform.AppHost/Stores.cs", "AddRabbitMQ(")]
    [InlineData("Aspire.Npgsql", "VideoPlatform.ServiceDefaults/Clients.cs", "AddNpgsqlDataSource(")]
    [InlineData("Aspire.RabbitMQ.Client", "VideoPlatform.ServiceDefaults/Clients.cs", "AddRabbitMQClient(")]
    [InlineData("AWSSDK.S3", "libraries/Lifecycle.Store/Objects/ObjectStore.cs", "IAmazonS3")]
    [InlineData("FFMpegCore", "libraries/VideoPlatform.Media/Planning/SourceProbe.cs", "FFProbe.FromJson(")]
    [InlineData("Polly.Core", "libraries/VideoPlatform.Data/StoreRetries.cs", "AddRetry(")]
    [InlineData("Aspire.Hosting.Testing", "tests/Testing/AppHostRun.cs", "DistributedApplicationTestingBuilder")]
    [InlineData("xunit.v3", "tests/AppHost.Tests/PackagesTests.cs", "[Theory]")]
    public void Are_referenced_by_the_project_of_the_class_that_uses_them(string package, string file, string use)
    {
        var project = XDocument.Load(
            Repository.PathOf(
                Repository.Files(".csproj").Single(path => file.StartsWith($"{Path.GetDirectoryName(path)}/", StringComparison.Ordinal))
            )
        );
        Assert.Contains(package, project.Descendants("PackageReference").Select(reference => (string?)reference.Attribute("Include")));
        Assert.Contains(use, File.ReadAllText(Repository.PathOf(file)), StringComparison.Ordinal);
    }
}
