using System.Data.Common;
using VideoPlatform.AppHost.Servers;

namespace Backup.Tests.Stores;

/// <summary>Runs the tests of uploads, objects, deletion and backups against each kind of S3 store.</summary>
[Trait("Category", "Stores")]
public sealed class StoreMatrixTests(Servers servers)
{
    private static readonly string[] _classes = ["Object", "Upload", "MultipartUpload", "Tus", "UploadRecovery", "Deletion"];

    [Fact]
    public async Task The_store_tests_pass_on_MinIO_with_a_region()
    {
        await using OwnServer minio = new("minio", ("MINIO_SITE_REGION", "eu-test-1"));
        await minio.StartAsync();
        await PassAsync($"{minio.Storage};Region=eu-test-1");
        await Preflights.ExpectAsync("storage", $"{minio.Storage};Region=eu-wrong-1", 1, "Set Region");
    }

    [Fact]
    public async Task The_store_tests_pass_on_Ceph()
    {
        await using OwnServer ceph = new("s3", ("CEPH_ARGS", "--rgw-cache-enabled=true"));
        await ceph.StartAsync();
        await PassAsync(ceph.Storage);
    }

    [Fact]
    public async Task The_store_tests_pass_on_SeaweedFS()
    {
        await using OwnServer seaweed = new(
            "seaweedfs",
            ("PROGRAMS", PinnedPrograms.PrefixOf(Repository.Root, "stores") ?? ""),
            ("FREE_PORTS", string.Join(' ', Enumerable.Range(0, 7).Select(_ => FreePorts.Tcp())))
        );
        await seaweed.StartAsync();
        await PassAsync(seaweed.Storage);
    }

    [Theory]
    [InlineData("R2")]
    [InlineData("B2")]
    [InlineData("GCS")]
    public async Task The_store_tests_pass_within_the_limits_of(string provider)
    {
        Uri store = new((string)new DbConnectionStringBuilder { ConnectionString = servers.Storage }["Endpoint"]);
        await using var proxy = await new ProviderLimits(provider, store) { CreatesBuckets = true }.OpenAsync();
        await PassAsync($"{servers.Storage};Endpoint={proxy.Address}");
    }

    private async Task PassAsync(string storage)
    {
        await Poll.UntilAsync(
            () => TestPlatform.RunAsync([new("ConnectionStrings:storage", $"{storage};Bucket=t{Guid.NewGuid():N}")], "preflight"),
            result => result.ExitCode == 0,
            Timely.Within(30),
            "a passed preflight" // a server listens before it can store
        );
        await RunAsync("Lifecycle.Tests", _classes.SelectMany(name => (string[])["-class", $"Lifecycle.Tests.{name}Tests"]));
        await RunAsync("Backup.Tests", ["-method", "*.Damaged_objects_stop_a_restore*", "-method", "*.A_search_for_unfinished_uploads*"]);

        async Task RunAsync(string assembly, IEnumerable<string> selection)
        {
            await using ProductProcess tests = new(
                Repository.ProgramOf(assembly),
                ["-noColor", "-noLogo", "-preEnumerateTheories", "-trait-", "Category=Long", .. selection],
                servers.Variables.Select(variable => variable.Value == servers.Storage ? (variable.Name, storage) : variable)
            );
            await tests.ExitedAsync();
            TestContext.Current.TestOutputHelper!.WriteLine(tests.Output);
            Assert.Matches("Total: [1-9][0-9]*, Errors: 0, Failed: 0,", tests.Output);
        }
    }
}
