namespace AppHost.Tests.Conventions;

public sealed class ShellTests
{
    /// <summary>Scripts that are older than this check. Do not add to them.</summary>
    private static readonly string[] _exempt =
    [
        ".ci/run",
        "VideoPlatform.AppHost/Servers/nginx",
        "VideoPlatform.AppHost/Servers/nginx-image/gateway",
        "VideoPlatform.AppHost/Servers/postgres",
        "VideoPlatform.AppHost/Servers/rabbitmq",
        "VideoPlatform.AppHost/Servers/s3",
        "bench/run",
        "deploy/backup",
        "deploy/build",
        "deploy/compose",
        "deploy/replace",
        "deploy/scale",
        "deploy/start",
        "run",
        "scripts/audit",
        "scripts/backup",
        "scripts/coverage",
        "scripts/mutation",
        "scripts/pin-images",
        "scripts/precompile",
        "scripts/test-names",
        "test",
        "tests/AppHost.Tests/StandIns/build",
        "tests/AppHost.Tests/StandIns/entrypoint",
        "deploy/common.sh",
        "scripts/restore",
        "scripts/verify",
        "deploy/restore",
        "deploy/verify",
    ];

    [Fact]
    public async Task Scripts_pass_shellcheck()
    {
        string[] scripts = [.. Repository.Files("").Except(_exempt).Where(IsScript)];

        Assert.Contains("scripts/setup", scripts);
        Assert.Empty(await Scripts.RunAsync(Repository.Root, "shellcheck", ["--external-sources", "--source-path=SCRIPTDIR", .. scripts]));
    }

    private static bool IsScript(string file) =>
        Path.GetExtension(file) is ".sh"
        || (!Path.HasExtension(file) && File.ReadLines(Repository.PathOf(file)).FirstOrDefault() is ['#', '!', .., 's', 'h']);
}
