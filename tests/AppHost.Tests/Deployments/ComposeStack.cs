using System.Text.RegularExpressions;

namespace AppHost.Tests.Deployments;

/// <summary>
/// Builds the images, and installs the platform as docs/administering/deploy.md says: from a copy of deploy/, on free loopback ports.
/// </summary>
/// <remarks>ENGINE chooses Docker or Podman, as for the scripts. With REUSE_IMAGES=1, the images with the tag "test" must exist.</remarks>
public sealed partial class ComposeStack : IAsyncLifetime
{
    private static readonly TimeSpan _commandWithin = TimeSpan.FromMinutes(20);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("videoplatform-compose-");

    private readonly Dictionary<string, int> _ports = PortVariable()
        .Matches(File.ReadAllText(Repository.PathOf("deploy/compose.yaml")))
        .ToDictionary(match => match.Value, _ => FreePorts.Tcp(), StringComparer.Ordinal);

    public Uri Gateway => new($"https://127.0.0.1:{_ports["HTTPS_PORT"]}");

    public string Ingest => $"rtmp://127.0.0.1:{_ports["INGEST_PORT"]}/live";

    public Uri SmartClient => new($"http://127.0.0.1:{_ports["SMART_CLIENT_PORT"]}");

    public ValueTask InitializeAsync() => new(InstallAsync(release: null));

    /// <param name="release">The commit of an earlier release, which is also the tag of its images.</param>
    public async Task InstallAsync(string? release)
    {
        await RunAsync($"[[ -n ${{REUSE_IMAGES:-}} ]] || VERSION=test '{Repository.PathOf("deploy/build")}'");
        await RunAsync(
            $"""
            {Unpack(release)}
            printf '%s\n' webhooks__allowPrivateTargets=true quota__defaultDailyLimit=10000 ratelimit__requestsPerSecond=1000 \
              Worker__LivePixelsPerSecond=20000000 > deploy/settings.env
            """
        );
        await File.WriteAllLinesAsync(
            Path.Combine(_folder.FullName, "deploy/.env"),
            [
                $"COMPOSE_PROJECT_NAME=test{Random.Shared.Next()}",
                $"VERSION={release ?? "test"}",
                "REGISTRATION=open",
                "CHUNK_STORE=true",
                "PROCESSING_WORKER_REPLICAS=2",
                .. _ports.Select(port =>
                    port.Key is "HTTPS_PORT" or "HTTP_PORT" or "INGEST_PORT" or "RTMPS_PORT"
                        ? $"{port.Key}=127.0.0.1:{port.Value}"
                        : $"{port.Key}={port.Value}"
                ),
            ],
            Ct
        );
        await RunAsync("deploy/start 127.0.0.1");
    }

    /// <summary>Puts the scripts of an earlier release, or of this checkout, over those that are there. No container changes yet.</summary>
    public Task UnpackAsync(string? release) => RunAsync($"{Unpack(release)}; (cd deploy && put VERSION {release ?? "test"})");

    /// <summary>
    /// Runs shell commands above deploy/. They can use the functions of deploy/common.sh, and <c>beside NAME ARGUMENT ...</c>, which
    /// starts another container in the platform's network.
    /// </summary>
    public Task<string> RunAsync(string commands) =>
        Scripts.RunAsync(
            _folder.FullName,
            "bash",
            [
                "-euo",
                "pipefail",
                "-c",
                $$"""
                [[ ! -e deploy ]] || { . deploy/common.sh; cd ..; ln -sf deploy/.env .env; }
                beside() { $ENGINE run -d --name "${project}_$1" --network "${project}_default" --network-alias "$@"; }
                {{commands}}
                """,
            ],
            _commandWithin
        );

    /// <summary>Keeps the logs of all containers with the run's results, and removes the containers and their data.</summary>
    public Task RemoveAsync() =>
        RunAsync(
            $$"""
            logs=${{{Repository.ResultsVariable}}:-.}/containers
            mkdir -p "$logs"
            for each in $($ENGINE ps -a --format '{{"{{.Names}}"}}' --filter "name=^${project}[_-]"); do
              $ENGINE logs "$each" &>> "$logs/${each#*[_-]}.log"
              $ENGINE stop -t 0 "$each"
              $ENGINE rm -fv "$each"
            done
            $ENGINE volume ls -q --filter "name=^${project}_" | xargs -r $ENGINE volume rm
            $ENGINE network ls -q --filter "name=^${project}_" | xargs -r $ENGINE network rm
            """
        );

    public async ValueTask DisposeAsync()
    {
        await RemoveAsync();
        _folder.Delete(recursive: true);
    }

    private static string Unpack(string? release) =>
        (release is null ? $"tar -C '{Repository.Root}' -c deploy" : $"git -C '{Repository.Root}' archive {release} deploy")
        + " | tar -x --exclude .env --exclude private --exclude settings.env";

    [GeneratedRegex(@"(?<=\$\{)\w+_PORT", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex PortVariable();
}
