namespace AppHost.Tests.Installation;

/// <summary>Unpacks a release's archive, and runs its scripts with an engine that records what it is asked.</summary>
public sealed class ArchiveTests
{
    private const string Engine = """
        #!/bin/bash
        echo "$*" >> "$HOME/calls"
        case $* in
          'image inspect'*) [[ -e $HOME/loaded ]] ;;
          load*) touch "$HOME/loaded" ;;
          'volume ls'*) echo "$VOLUMES" ;;
          compose*) env > "$HOME/variables"; [[ -z $IS_PORT_USED ]] ;;
          *reset-password*) echo https://host/web/reset#token ;;
          exec*timeout*) echo "HTTP/1.1 200 OK {\"status\":\"${HEALTH:-ok}\"}" ;;
          *openssl*) printf -- '-----BEGIN PRIVATE KEY-----\nsecret\n-----END PRIVATE KEY-----\n%s' "$ERROR"; [[ -z $ERROR ]] ;;
          exec*tls.key) [[ -z $IS_KEY_UNREADABLE ]] ;;
          ps*) echo container ;;
        esac
        """;

    private const string Unpack = """
        export HOME=$PWD PATH=$PWD:$PATH ENGINE=docker
        echo "$1" > docker
        echo > sleep
        chmod +x docker sleep
        touch components.tsv videoplatform-1.2.3-images-$(uname -m).tar.zst
        VERSION=1.2.3 IMAGES=registry.test/video "$0" .
        tar -xf *.tar.gz
        cd videoplatform/deploy
        """;

    [Fact]
    public Task A_new_deployment_loads_the_file_once_and_runs_one_worker_and_no_chunk_store() =>
        ExpectAsync(
            "./start host > out; grep -oE '^(load|pull)|up -d.*' ~/calls; grep _REPLICAS .env; grep CHUNK_STORE_URL ~/variables",
            "load",
            "up -d postgres messaging minio gateway migrations upload-api live-api ingest processing-worker streaming-api web",
            "PROCESSING_WORKER_REPLICAS=1",
            "CHUNK_STORE_URL=http://127.0.0.1:0"
        );

    [Fact]
    public Task An_older_deployment_keeps_its_workers_and_the_nodes_that_are_in_service() =>
        ExpectAsync(
            """
            printf '%s\n' {ACCOUNT,WEB}_SECRET=s PROCESSING_WORKER_REPLICAS=2 STORAGE_NODE_{2..4}_COUNT=0 > .env
            ./start host | grep '#token'; grep -o 'storage-.* smart-client' ~/calls; grep -h -e _REPLICAS -e ^CHUNK_STORE .env ~/variables
            """,
            "storage-metadata storage-node-1 storage-node-5 smart-client",
            "PROCESSING_WORKER_REPLICAS=2",
            "CHUNK_STORE=true"
        );

    [Fact]
    public Task Only_the_first_start_that_succeeds_prints_a_link() =>
        ExpectAsync("for used in yes '' ''; do IS_PORT_USED=$used ./start host | grep -c '#token'; done; true", "0", "1", "0");

    [Fact]
    public Task The_host_can_have_a_port_and_later_starts_ignore_it() =>
        ExpectAsync(
            "./start host:8443 > out && ./start '' > out && ./start https://other/ > out && grep -E '^(PUBLIC|INGEST)_URL' .env",
            "PUBLIC_URL=https://host:8443",
            "INGEST_URL=rtmp://host:1935/live"
        );

    [Fact]
    [Trait("Category", "Thorough")]
    public Task The_first_start_names_the_admin() =>
        ExpectAsync("./start host it@host > out && ./start host other@host > out && grep ^ADMIN_EMAIL .env", "ADMIN_EMAIL=it@host");

    [Fact]
    [Trait("Category", "Thorough")]
    public Task A_worker_that_cannot_encode_is_reported() =>
        ExpectAsync(
            """
            sleep() { ((SECONDS += 30)); }; export -f sleep
            for each in ok degraded; do HEALTH=$each ./start host |& grep -c 'cannot encode'; done
            """,
            "0",
            "1"
        );

    [Fact]
    public Task Certbot_gets_the_name_of_the_site_and_a_hook_that_installs_the_certificate() =>
        ExpectAsync(
            """
            ./start host:8443 > out; echo chain > ~/fullchain.pem; echo key > ~/privkey.pem
            printf '%s\n' '#!/bin/sh' 'echo $6 $9; RENEWED_LINEAGE=$HOME sh -c "$8"' > ~/certbot; chmod +x ~/certbot
            ./certificate --staging; cat private/certificates/tls.{crt,key}
            """,
            "host --staging",
            "chain",
            "key"
        );

    [Fact]
    public Task A_failure_to_make_the_certificate_is_shown_without_the_key() =>
        ExpectAsync("ERROR=broken ./start host |& grep -oE 'secret|broken'", "broken");

    [Fact]
    public Task A_key_that_the_gateway_cannot_read_is_reported() =>
        ExpectAsync("for each in '' yes; do IS_KEY_UNREADABLE=$each ./start host |& grep -c 'HTTPS fails'; done", "0", "1");

    [Fact]
    public Task A_store_with_the_count_0_is_not_started() =>
        ExpectAsync("echo MINIO_COUNT=0 > .env; ./start host > out; grep -o 'up -d.*gateway' ~/calls", "up -d postgres messaging gateway");

    [Fact]
    public Task Without_the_file_an_image_comes_from_the_registry_of_the_release() =>
        ExpectAsync("rm ~/*.zst; VERSION=9 ./verify; grep ^pull ~/calls", "pull registry.test/video/backup:1.2.3");

    [Fact]
    public Task Unpacking_an_upgrade_keeps_the_files_of_the_operator_and_needs_no_build() =>
        ExpectAsync(
            "echo A=1 | tee .env > settings.env; tar -C ~ -xf ~/*.tar.gz; ./compose ps; grep build: compose.yaml; cat .env settings.env",
            "A=1",
            "A=1"
        );

    [Theory]
    [InlineData("echo >> ~/*.zst; ./replace all", "incomplete or damaged")]
    [InlineData("rm ~/*.zst; echo IMAGES=localhost/v >> release.env; ./start host", "beside the folder")]
    [InlineData("echo IMAGES_ARCH=other >> release.env; ./start host", "images are for other")]
    [InlineData("echo VERSION=latest > .env; ./replace all", "Remove VERSION")]
    [InlineData("echo CHUNK_STORE=yes > .env; ./start host", "true or false")]
    [InlineData("echo CHUNK_STORE=false > .env; ./replace storage-node-1", "switched off")]
    [InlineData("VOLUMES=v ./start host", "already has a deployment")]
    [InlineData("./start https://host/", "name or IPv4 address")]
    [InlineData("./start host admin", "not an email address")]
    [InlineData("./start", "name or IPv4 address")]
    public Task A_mistake_is_explained_before_a_container_changes(string command, string reason) =>
        ExpectAsync($"{command} &> out; echo $?; grep -sE '^(compose|stop|load)' ~/calls; grep -o '{reason}' out", "1", reason);

    [Fact]
    public async Task The_components_are_what_is_shipped_with_the_licences_of_their_packages()
    {
        var list = await Scripts.RunAsync(Repository.Root, "env", ["ENGINE=docker", "scripts/releasing/components"]);

        var licences = list.Trim()
            .Split('\n')
            .Select(line => line.Split('\t'))
            .ToLookup(row => row[1], row => row[3], StringComparer.Ordinal);
        Assert.Contains("PostgreSQL", licences["Npgsql"]);
        Assert.Contains("Apache-2.0", licences["hls.js"]);
        Assert.All((string[])["esbuild", "Meziantou.Analyzer", "Aspire.Hosting"], name => Assert.Empty(licences[name]));
    }

    private static async Task ExpectAsync(string commands, params string[] lines)
    {
        var folder = Directory.CreateTempSubdirectory("release archive-");
        var output = await Scripts.RunAsync(
            folder.FullName,
            "bash",
            ["-c", $"{Unpack}\n{commands}", Repository.PathOf("scripts/releasing/archive"), Engine]
        );
        folder.Delete(recursive: true);
        Assert.Equal(lines, output.Trim().Split('\n'));
    }
}
