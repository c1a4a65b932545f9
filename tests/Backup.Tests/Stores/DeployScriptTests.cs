namespace Backup.Tests.Stores;

/// <summary>Runs a copy of deploy/ with an engine that prints what it receives.</summary>
public sealed class DeployScriptTests
{
    private const string Postgres = "POSTGRES_SERVER='Host=db;SSL Mode=Require'\r\nPOSTGRES_ACCOUNT='Username=me;Password=a$b' # mine";

    [Theory]
    [InlineData(Postgres, "./compose up -d | grep _COUNT=0", "POSTGRES_COUNT=0")]
    [InlineData("STORAGE_CONNECTION=Bucket=b\nMESSAGING_CONNECTION=amqps://mq", "./compose up | grep _COUNT=0", "MESSAGING_COUNT=0")]
    [InlineData("STORAGE_CONNECTION=Bucket=b;Endpoint=https://s3", "./compose up | grep _COUNT=0", "MINIO_COUNT=0")]
    [InlineData(
        Postgres,
        "./restore . | grep -oP '__videodb=\\K.*'",
        "Host=db;SSL Mode=Require;Username=postgres;Password=;Username=me;Password=a$b;Database=videodb"
    )]
    [InlineData("MESSAGING_CONNECTION=amqps://mq", "./preflight | grep ^ConnectionStrings", "ConnectionStrings__messaging=amqps://mq")]
    [InlineData("", "echo AWS_PROFILE=p >> settings.env; ./backup . | grep -o -e '--env AWS_PROFILE'", "--env AWS_PROFILE")]
    [InlineData($"{Postgres}\nPOSTGRES_SERVER=Host=db;Password=p", "./compose up |& grep -o 'takes two lines'", "takes two lines")]
    [InlineData("WEB_SECRET=s", ". ./common.sh; add_missing_settings; value REGISTRATION", "open")]
    [InlineData("", ". ./common.sh; add_missing_settings; value REGISTRATION", "page")]
    public async Task The_scripts_follow_the_env_file(string variables, string command, string expected)
    {
        var folder = Directory.CreateTempSubdirectory("deploy scripts-");
        var script = $$"""
            cp -P "$0"/{backup,restore,preflight,compose,compose.yaml,common.sh,images.sh,settings.env,.env.example} .
            echo "$1" > .env
            printf '%s\n' '#!/bin/sh' 'echo "$*"; env; [ "$1" != network ]' > docker
            chmod +x docker
            export ENGINE=docker PATH=$PWD:$PATH
            {{command}}
            """;
        var output = await Scripts.RunAsync(folder.FullName, "bash", ["-c", script, Repository.PathOf("deploy"), variables]);
        folder.Delete(recursive: true);
        Assert.Equal(expected, output.Trim());
    }

    [Theory]
    [InlineData("all", "", "stop upload-api live-api streaming-api processing-worker, up migrations")]
    [InlineData("all", "4", "stop migrations, up migrations")]
    [InlineData("all", "old images", "needs the backup")]
    [InlineData("back", "old images", "needs the backup")]
    public async Task Only_services_before_format_4_are_stopped_before_the_migrations(string command, string format, string expected) =>
        Assert.Equal(expected, await ReplaceAsync(command, format, used: 4));

    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("4", 4, "stop gateway, up gateway")]
    [InlineData("4", 5, "needs the backup")]
    [InlineData("5", 5, "stop gateway, up gateway")]
    public async Task Going_back_replaces_nothing_if_the_images_cannot_read_the_data(string format, int used, string expected) =>
        Assert.Equal(expected, await ReplaceAsync("back", format, used));

    /// <param name="format">The label of containers and images.</param>
    /// <param name="used">The format of the data.</param>
    private static async Task<string> ReplaceAsync(string command, string format, int used)
    {
        // It knows one container of each service, and ends the script when the first is created.
        const string Engine = """
            #!/bin/bash
            case $1 in
              ps) [[ -n $FORMAT || ${*: -1} != *=migrations ]] && echo "${@: -1}" | sed 's/.*=//' ;;
              inspect) [[ -z $FORMAT && ${*: -1} == */* ]] && echo 4 || echo "$FORMAT" ;;
              exec) printf 'HTTP/1.1 200 OK\n\n{"data_format":%s}' "$USED" ;;
              stop) echo "stop ${*:4}" >> calls ;;
              compose) echo "up ${*: -1}" >> calls; kill "$(< pid)" ;;
            esac
            exit 0
            """;
        const string Script = """
            cp -P "$0"/{replace,compose,compose.yaml,common.sh,images.sh,.env.example} .
            cp .env.example .env
            echo "$1" > docker
            chmod +x docker
            touch calls
            ENGINE=docker PATH=$PWD:$PATH FORMAT=$3 USED=$4 bash -c 'echo $$ > pid; exec ./replace "$0"' "$2" > output 2>&1
            [[ -s calls ]] && cat calls || grep -o 'needs the backup' output
            """;
        var folder = Directory.CreateTempSubdirectory("deploy scripts-");
        var calls = await Scripts.RunAsync(
            folder.FullName,
            "bash",
            ["-c", Script, Repository.PathOf("deploy"), Engine, command, format, $"{used}"]
        );
        folder.Delete(recursive: true);
        return calls.Trim().Replace("\n", ", ", StringComparison.Ordinal);
    }
}
