using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace AppHost.Tests;

/// <summary>
/// Translates a deployment manifest into a file for Docker Compose and Podman, and its parameters into .env.example. Knows the manifest's
/// schema. What a manifest cannot express is in the tables here.
/// </summary>
internal sealed partial class ComposeFile(JsonNode manifest)
{
    /// <summary>
    /// Memory limit of a service by default. Services that buffer bodies and segments, stores and encoders have more.
    /// </summary>
    private const string DefaultMemory = "512m";

    private static readonly Dictionary<string, string> _memory = new(StringComparer.Ordinal)
    {
        ["postgres"] = "2g",
        ["messaging"] = "1g",
        ["minio"] = "2g",
        ["upload-api"] = "2g",
        ["streaming-api"] = "1g",
        ["processing-worker"] = "6g",
    };

    /// <summary>What deploy/compose computes, and optional secrets, which do not belong in the tracked settings.env.</summary>
    private static readonly Dictionary<string, string[]> _furtherVariables = new(StringComparer.Ordinal)
    {
        ["processing-worker"] =
        [
            "Worker__WorkersPerMachine: \"${WORKERS_PER_MACHINE:-1}\"",
            "Transcription__ApiKey: \"${TRANSCRIPTION_API_KEY}\"",
        ],
        ["upload-api"] =
        [
            "Mail__ClientSecret: \"${MAIL_CLIENT_SECRET}\"",
            "Mail__Password: \"${MAIL_PASSWORD}\"",
            "Mail__RefreshToken: \"${MAIL_REFRESH_TOKEN}\"",
        ],
        ["live-api"] = ["Push__RtmpsUrl: \"${RTMPS_URL}\""],
        ["ingest"] = ["Rtmps__CertificateFile: \"${RTMPS_CERTIFICATE}\"", "Rtmps__KeyFile: \"/certificates/tls.key\""],
        ["web"] = ["Oidc__ClientSecret: \"${OIDC_CLIENT_SECRET}\"", "Web__HasChunkStore: \"${CHUNK_STORE:-true}\""],
    };

    /// <summary>The manifest has MediaMTX, but it runs only if .env has MEDIAMTX_HOST. deploy/compose then sets these.</summary>
    private static readonly Dictionary<string, string> _ofMediaMtx = new(StringComparer.Ordinal)
    {
        ["MEDIAMTX"] = "${MEDIAMTX_UPSTREAM}",
        ["MediaMtx__Host"] = "${MEDIAMTX_SERVICE}",
        ["Push__SrtUrl"] = "${SRT_URL}",
        ["Push__HasWhip"] = "${HAS_WHIP:-false}",
    };

    /// <summary>The gateway's image also listens with TLS. Its plain port, where passwords could be read, is not published.</summary>
    private static readonly string[] _gatewayPorts = ["${HTTPS_PORT}:8443", "${HTTP_PORT}:8081"];

    private static readonly JsonSerializerOptions _quoted = new()
    {
        Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    private readonly JsonObject _resources = manifest["resources"]!.AsObject();
    private readonly StringBuilder _text = new();

    private IEnumerable<(string Name, JsonNode Resource)> Containers =>
        _resources.Where(resource => IsContainer(resource.Value!)).Select(resource => (resource.Key, resource.Value!));

    public string Render()
    {
        _text.Append(
            """
            # What the platform runs on one server, for Docker Compose and podman-compose. deploy/start sets up .env and starts it.
            # Made from the AppHost's manifest. To renew it after a change: UPDATE_MANIFEST=1 ./test The_manifest_is_the_reviewed_one
            # Settings of docs/administering/settings.md go into settings.env, limits and replicas into .env: WEB_MEMORY=1g, WEB_REPLICAS=2.

            x-any: &any
              restart: always
              logging: { driver: json-file, options: { max-size: 50m } }

            x-service: &service
              <<: *any
              read_only: true
              cap_drop: [ALL]
              security_opt: ["no-new-privileges:true"]
              env_file: settings.env

            services:

            """
        );
        HashSet<string> volumes = [];
        HashSet<string> built = [];
        foreach (var (name, resource) in Containers)
        {
            _text.Append(CultureInfo.InvariantCulture, $"  {name}:\n");
            Line($"<<: *{(resource["build"] is null ? "any" : "service")}");
            AddImage(name, resource, built);
            if (resource["bindings"] is null)
            {
                Line("restart: on-failure"); // a step that ends
            }

            Line($"mem_limit: ${{{Variable(name)}_MEMORY:-{_memory.GetValueOrDefault(name, DefaultMemory)}}}");
            if (resource["args"] is JsonArray args)
            {
                Line($"command: [{string.Join(", ", args.Select(arg => Quote(Resolve(arg!.GetValue<string>()))))}]");
            }

            List<string> ports = [.. PortsOf(name, resource)];
            if (resource["build"] is not null && resource["bindings"] is not null && ports.Count == 0)
            {
                Line("deploy:");
                Line($"  replicas: ${{{Variable(name)}_REPLICAS:-1}}"); // a port of the server can have only one container
            }

            if (name == "ingest")
            {
                ports.Add("${RTMPS_PORT:-127.0.0.1:}:1936"); // without RTMPS, any free port of loopback: Compose has no optional ones
            }

            if (name == "mediamtx")
            {
                Line("user: \"1654:1654\"");
                Line("read_only: true");
                Line("cap_drop: [ALL]");
                Line("deploy:");
                Line("  replicas: ${MEDIAMTX_COUNT:-0}");
            }
            else if (resource["build"] is null || name.Split('-') is ["storage", ..] or ["smart", "client"])
            {
                Line("deploy:");
                Line($"  replicas: ${{{Variable(name)}_COUNT:-1}}"); // deploy/compose sets 0 if .env replaces it or switches it off
            }

            AddList("ports", ports);
            AddList("volumes", VolumesOf(name, resource, volumes));
            AddEnvironment(resource);
            foreach (var line in _furtherVariables.GetValueOrDefault(name, []))
            {
                Line($"  {line}");
            }

            _text.Append('\n');
        }

        _text.Append("volumes:\n");
        foreach (var volume in volumes)
        {
            _text.Append(CultureInfo.InvariantCulture, $"  {volume}:\n");
        }

        return _text.ToString();
    }

    public string RenderParameters()
    {
        StringBuilder text = new(
            """
            # Copied into .env by deploy/start, which generates what is empty. Secrets consist of letters and digits.
            # Optional: MAIL_PASSWORD, MAIL_CLIENT_SECRET, MAIL_REFRESH_TOKEN, OIDC_CLIENT_SECRET, TRANSCRIPTION_API_KEY,
            # and your own servers (docs/administering/stores.md):
            # POSTGRES_SERVER='Host=...;SSL Mode=VerifyFull'
            # POSTGRES_ACCOUNT='Username=...;Password=...'
            # MESSAGING_CONNECTION='amqps://USER:PASSWORD@HOST/VHOST'
            # STORAGE_CONNECTION='Endpoint=https://...;Region=...;Bucket=...;AccessKey=...;SecretKey=...'
            # For RTMPS, and for SRT, WHIP and broadcasts from a browser (docs/media/protocols.md):
            # RTMPS_PORT=1936
            # MEDIAMTX_HOST=video.example.com
            HTTPS_PORT=443
            HTTP_PORT=80
            # With one worker of one slot, no video is processed during a live stream.
            PROCESSING_WORKER_REPLICAS=1
            # true adds the V-Stack chunk store: seven more containers.
            CHUNK_STORE=false

            """
        );
        foreach (var (name, resource) in _resources)
        {
            if (resource!["type"]!.GetValue<string>() == "parameter.v0" && name != "mediamtx-host")
            {
                text.Append(
                    CultureInfo.InvariantCulture,
                    $"{Variable(name)}={resource["inputs"]!["value"]!["default"]?["value"]?.GetValue<string>()}\n"
                );
            }
        }

        return text.ToString();
    }

    private static bool IsContainer(JsonNode resource) =>
        resource["type"]!.GetValue<string>().StartsWith("container.", StringComparison.Ordinal);

    private static string Variable(string name) => name.Replace('-', '_').ToUpperInvariant();

    private static string Quote(string text) => JsonSerializer.Serialize(text, _quoted);

    private void Line(string text) => _text.Append("    ").Append(text).Append('\n');

    private void AddImage(string name, JsonNode resource, HashSet<string> built)
    {
        if (resource["build"] is not { } build)
        {
            var image = resource["image"]!.GetValue<string>();
            // Podman knows no default registry.
            Line($"image: {(image.Split('/')[0].Contains('.', StringComparison.Ordinal) ? image : $"docker.io/{image}")}");
            return;
        }

        var args = build["args"]!.AsObject().ToDictionary(arg => arg.Key, arg => arg.Value!.GetValue<string>());
        var program = args.GetValueOrDefault("PROGRAM", name)
            .Replace("VideoPlatform.", "", StringComparison.Ordinal)
            .Replace("Live.Ingest", "ingest", StringComparison.Ordinal) // the name that operators' registries have
            .Replace('.', '-')
            .ToLowerInvariant();
        Line($"image: ${{IMAGES:-localhost/videoplatform}}/{program}:${{VERSION:-latest}}");
        if (!built.Add(program))
        {
            return;
        }

        var context = build["context"]!.GetValue<string>();
        Line("build:");
        Line($"  context: {context}");
        Line($"  dockerfile: {Path.GetRelativePath($"/a/{context}", $"/a/{build["dockerfile"]}")}");
        Line($"  args: [{string.Join(", ", args.Select(arg => Quote($"{arg.Key}={arg.Value}")))}]");
    }

    /// <summary>Ports that the manifest fixes without publishing them are for this machine's operator.</summary>
    private static IEnumerable<string> PortsOf(string name, JsonNode resource) =>
        name == "gateway"
            ? _gatewayPorts
            : (resource["bindings"]?.AsObject() ?? [])
                .Select(binding => binding.Value!)
                .Where(binding => binding["external"] is not null || binding["port"] is not null)
                .Select(binding =>
                    $"{binding["protocol"]}" == "udp" ? $"{binding["targetPort"]}:{binding["targetPort"]}/udp"
                    : binding["external"] is null ? $"127.0.0.1:${{{Variable(name)}_PORT:-{binding["port"]}}}:{binding["targetPort"]}"
                    : $"${{{Variable(name)}_PORT:-{binding["targetPort"]}}}:{binding["targetPort"]}"
                );

    private static List<string> VolumesOf(string name, JsonNode resource, HashSet<string> volumes)
    {
        List<(string Volume, string Target)> mounts =
        [
            .. (resource["volumes"]?.AsArray() ?? []).Select(volume => ($"{volume!["name"]}", $"{volume["target"]}")),
        ];
        if (resource["build"] is not null)
        {
            mounts.Add(($"{name}-tmp", "/tmp")); // the only other folder to which these images write
        }

        volumes.UnionWith(mounts.Select(mount => mount.Volume));
        return
        [
            .. mounts.Select(mount => $"{mount.Volume}:{mount.Target}"),
            .. name == "gateway" ? (string[])["./private/certificates:/certificates:ro"] : [],
            .. name == "ingest" ? (string[])["./${RTMPS_FOLDER:-authorities}:/certificates:ro"] : [], // the key, only if it is needed
            .. name is "ingest" or "web" || $"{resource["env"]}".Contains("ConnectionStrings__", StringComparison.Ordinal)
                ? (string[])["./authorities:/authorities:ro"]
                : [],
        ];
    }

    private void AddList(string key, IEnumerable<string> entries)
    {
        if (string.Join(", ", entries.Select(Quote)) is { Length: > 0 } list)
        {
            Line($"{key}: [{list}]");
        }
    }

    private void AddEnvironment(JsonNode resource)
    {
        if (resource["env"] is not JsonObject environment)
        {
            return;
        }

        Line("environment:");
        foreach (var (variable, value) in environment)
        {
            var text = _ofMediaMtx.GetValueOrDefault(variable) ?? Replaceable(variable, Resolve(value!.GetValue<string>()));
            Line($"  {variable}: {Quote(text)}");
            if (variable == "ConnectionStrings__messaging")
            {
                Line("  ConnectionStrings__external_messaging: \"${MESSAGING_CONNECTION}\"");
            }
        }
    }

    /// <summary>
    /// Lets .env name other servers, or no chunk store. In a connection string, the last value of a key counts. podman-compose 1.0 has no
    /// nested defaults, and prints all secrets if it merges files.
    /// </summary>
    private static string Replaceable(string variable, string value) =>
        variable switch
        {
            "ConnectionStrings__storage" => $"{value};${{STORAGE_CONNECTION}}",
            "ChunkStore__MetadataUrl" => $"${{CHUNK_STORE_URL:-{value}}}",
            "STORAGE_METADATA" => $"${{CHUNK_STORE_UPSTREAM:-{value}}}",
            _ => value
                .Replace("Host=postgres;Port=5432", "${POSTGRES_SERVER:-Host=postgres;Port=5432}", StringComparison.Ordinal)
                .Replace("${POSTGRES_PASSWORD};", "${POSTGRES_PASSWORD};${POSTGRES_ACCOUNT};", StringComparison.Ordinal),
        };

    /// <summary>Replaces references to other resources, such as <c>{postgres.bindings.tcp.port}</c>.</summary>
    private string Resolve(string text) => Reference().Replace(text, match => Resolve(match.Groups[1].Value.Split('.')));

    private string Resolve(string[] path)
    {
        var resource = _resources[path[0]] ?? throw new InvalidOperationException($"The manifest has no resource {path[0]}.");
        return path[1..] switch
        {
            ["value"] when path[0] == "registration" => "${REGISTRATION:-open}", // an older .env has none
            ["value"] when resource["type"]!.GetValue<string>() == "parameter.v0" => $"${{{Variable(path[0])}}}",
            ["value"] => Resolve(resource["value"]!.GetValue<string>()), // encoded for a URI: letters and digits stay as they are
            ["connectionString"] => Resolve(resource["connectionString"]!.GetValue<string>()),
            ["bindings", var binding, "host"] when resource["bindings"]![binding] is not null => path[0],
            // In a network of containers, there is no other port than the one that the program listens on.
            ["bindings", var binding, "port" or "targetPort"] => $"{resource["bindings"]![binding]!["targetPort"]}",
            ["bindings", var binding, "url"] when path[0] == "minio" => // can be another S3 server
            $"${{STORAGE_URL:-http://minio:{resource["bindings"]![binding]!["targetPort"]}}}",
            ["bindings", var binding, "url"] =>
                $"{resource["bindings"]![binding]!["scheme"]}://{path[0]}:{resource["bindings"]![binding]!["targetPort"]}",
            _ => throw new InvalidOperationException($"{string.Join('.', path)} is not understood."),
        };
    }

    [GeneratedRegex(@"\{([a-z0-9-]+(?:\.[A-Za-z0-9-]+)+)\}", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Reference();
}
