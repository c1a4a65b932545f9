namespace AppHost.Tests.Installation;

/// <summary>Builds a release, and installs its files on a Debian server that has only a container engine.</summary>
/// <remarks>RELEASE_FILES names the folder of a release that was built before.</remarks>
[Trait("Category", "Containers")]
[Trait("Category", "CgroupV1")]
public sealed class FreshServerTests
{
    [Fact]
    public async Task A_release_plays_uploads_and_broadcasts_within_2_GiB_and_its_backup_is_restored()
    {
        const string Script = """
            [[ -n ${RELEASE_FILES:-} ]] || scripts/release 0.0.0-test
            PATH=$PWD/tests/AppHost.Tests/Installation:$PATH
            trap 'server down' EXIT
            server up
            trial "${RELEASE_FILES:-artifacts/releases/0.0.0-test}" unpack install use_in_2_gib find_slide back_up lose_data \
              restore add_chunk_store upload_chunks
            """;

        var output = await Scripts.RunAsync(Repository.Root, "bash", ["-euc", Script], TimeSpan.FromMinutes(40));

        Assert.Contains("The platform is restored", output, StringComparison.Ordinal);
    }
}
