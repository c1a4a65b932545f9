using System.Net;

namespace AppHost.Tests.Deployments;

/// <summary>
/// Carries out the procedures of docs/administering/deploy.md. The containers are those of the deployment manifest, because
/// <see cref="ComposeFile"/> makes compose.yaml from nothing else.
/// </summary>
[Trait("Category", "Containers")]
public sealed class ComposeTests(ComposeStack stack) : IClassFixture<ComposeStack>, IAsyncLifetime
{
    private PlatformAccount _account = null!;
    private byte[] _clip = [];

    public async ValueTask InitializeAsync()
    {
        using var registered = await PlatformAccount.RegisterAsync(stack.Gateway);
        (_account, _clip) = (await registered.WithStoredKeyAsync(), await Smoke.ClipAsync());
    }

    public ValueTask DisposeAsync()
    {
        _account.Dispose();
        return default;
    }

    [Fact]
    public async Task A_new_installation_plays_videos_broadcasts_and_chunks_and_sends_webhooks()
    {
        await stack.RunAsync(
            """
            beside receiver --user 0 --entrypoint bash localhost/videoplatform/gateway:test \
              -c 'echo "$0" > /a.conf; exec nginx -c /a.conf' '
              daemon off; events {} http { log_format body $request_body; access_log /dev/stdout body;
              server { location /hook { proxy_pass http://127.0.0.1/ok; } location /ok { return 204; } } }'
            """
        );
        await _account.PostAsync("/api/v1/webhooks", new { url = "http://receiver/hook", events = new { video_ready = true } });
        var video = await Smoke.RunAsync(_account, stack.Ingest, stack.SmartClient);
        await LoggedAsync("${project}_receiver", $"{video}");
    }

    [Theory]
    [InlineData("/upload")]
    [InlineData("/streams")]
    [InlineData("/video")]
    [InlineData("/nodes/register")]
    public async Task Nothing_is_written_without_a_credential(string path)
    {
        using var stranger = LocalClient.Create(stack.Gateway);
        using var answer = await stranger.PostAsync(path, new StringContent("{}", null, "application/json"), Ct);
        Assert.Equal(HttpStatusCode.Unauthorized, answer.StatusCode);
    }

    [Fact]
    public async Task Every_service_grows_and_shrinks_under_load_and_a_worker_is_drained()
    {
        const string Each = "for each in upload-api live-api streaming-api processing-worker web; do deploy/scale $each";
        const string LastWorker = "$(containers_of processing-worker | tail -n 1)";
        await using Traffic traffic = new(_account, _clip);
        await stack.RunAsync($"{Each} 2; [[ $(containers_of $each | wc -l) == 2 ]]; done");
        await traffic.GoesOnAsync();
        await stack.RunAsync($"$ENGINE kill -s USR1 {LastWorker}");
        await LoggedAsync(LastWorker, "This worker is drained");
        await stack.RunAsync($"{Each} 1; [[ $(containers_of $each | wc -l) == 1 ]]; done");
        await traffic.GoesOnAsync();
        await stack.RunAsync("deploy/scale processing-worker 2");
        await traffic.FinishAsync();
    }

    [Fact]
    public async Task All_services_and_their_shared_secrets_are_replaced_under_load()
    {
        const string Each = "for each in ACCOUNT_SECRET STREAM_PLAY_SECRET {NODE,WRITER,OPERATOR}_CREDENTIAL; do now=$(value $each);";
        const string Users = "storage-metadata storage-node-{1..5} processing-worker live-api upload-api";
        using var broadcast = await Broadcast.StartAsync(_account, stack.Ingest);
        await using Traffic traffic = new(_account, _clip, broadcast);
        foreach (
            var (value, services) in ((string, string)[])
                [("$now|$(openssl rand -hex 24)", "all"), ("${now#*|}|${now%|*}", Users), ("${now%|*}", Users)]
        )
        {
            await traffic.GoesOnAsync();
            await stack.RunAsync($"{Each} put $each \"{value}\"; done; deploy/replace {services}");
        }

        Assert.NotEmpty(await Smoke.PlayChunksAsync(stack.SmartClient, await _account.UploadChunksAsync(_clip)));
        await traffic.FinishAsync();
        await stack.RunAsync("deploy/replace ingest"); // last, because it disconnects the broadcast
    }

    [Fact]
    public async Task A_service_keeps_its_containers_if_no_new_one_can_be_created()
    {
        await stack.RunAsync(
            """
            put WEB_MEMORY 1x
            deploy/replace web && status=0 || status=$?
            put WEB_MEMORY 512m
            [[ $status != 0 && $(value WEB_REPLICAS) == 1 && $(stat -c %a deploy/.env) == 600 ]]
            """
        );
        Assert.NotEmpty(await _account.Http.GetStringAsync("/sign-in", Ct));
    }

    /// <summary>A bridge that was given no MAC address takes that of this port, which is lower than any container's.</summary>
    [Fact]
    public Task Services_find_each_other_after_the_port_with_the_lowest_address_is_removed() =>
        stack.RunAsync(
            """
            port=${project:0:13}
            [[ $ENGINE == podman ]] && bridge='{{.NetworkInterface}}' || bridge='br-{{slice .Id 0 12}}'
            ip link add $port address 02:00:00:00:00:01 master $($ENGINE network inspect -f "$bridge" ${project}_default) \
              type veth peer name ${port}b
            beside client --entrypoint sleep localhost/videoplatform/web:test 600
            $ENGINE exec ${project}_client getent ahostsv4 minio && found=1 || found=0
            ip link delete $port
            ((found)) && $ENGINE exec ${project}_client timeout 10 getent ahostsv4 minio
            """
        );

    [Fact]
    public async Task The_passwords_of_the_stores_are_replaced()
    {
        var before = await _account.UploadAsync(new ByteArrayContent(_clip));
        await stack.RunAsync(
            """
            for each in $(grep -oP '^\w+_DATABASE_PASSWORD' .env) POSTGRES_PASSWORD MESSAGING_PASSWORD STORAGE_SECRET_KEY WEB_SECRET; do
              put $each $(openssl rand -hex 24)
            done
            $ENGINE exec -e PGPASSWORD="$($ENGINE exec $(containers_of postgres) printenv POSTGRES_PASSWORD)" $(containers_of postgres) \
              psql -U postgres -c "alter role postgres password '$(value POSTGRES_PASSWORD)'"
            $ENGINE exec $(containers_of messaging) rabbitmqctl change_password guest $(value MESSAGING_PASSWORD)
            deploy/replace minio migrations storage-metadata processing-worker streaming-api live-api upload-api web
            """
        );
        await _account.PlayAsync(before, Smoke.Within);
        await _account.PlayAsync(await _account.UploadChunksAsync(_clip), Smoke.Within);
    }

    /// <summary>One test, because the new installation at its end undoes what the first two procedures change.</summary>
    [Fact]
    public async Task A_video_outlives_a_storage_node_its_S3_server_and_the_whole_installation()
    {
        var video = await _account.UploadChunksAsync(_clip);
        await _account.PlayAsync(video, Smoke.Within);
        var chunks = await Smoke.PlayChunksAsync(stack.SmartClient, video);
        await SurvivesAsync(
            $$"""
            metadata=http://127.0.0.1:$(value STORAGE_METADATA_PORT)
            node=$(curl -sf $metadata/manifest/{{video}} | grep -o 'storage-node-[0-9]' | tail -n 1)
            until curl -sf -X POST $metadata/nodes/$node/decommission -H "Authorization: Bearer $(value OPERATOR_CREDENTIAL)" |
              jq -e '.chunks_left == 0'; do ((SECONDS < 180)); sleep 1; done
            deploy/compose down -t 30 $node
            """
        );
        await SurvivesAsync(
            """
            beside other-s3 -e MINIO_ROOT_USER=$(value STORAGE_ACCESS_KEY) -e MINIO_ROOT_PASSWORD=$(value STORAGE_SECRET_KEY) \
              $(cd deploy && image_of minio) server /data
            deploy/backup place
            deploy/compose down -t 30 upload-api live-api processing-worker
            deploy/backup place
            put STORAGE_URL http://other-s3:9000
            deploy/restore place --replace
            deploy/replace streaming-api processing-worker live-api upload-api
            deploy/compose down -t 30 minio
            """
        );
        await stack.RemoveAsync();
        await SurvivesAsync("sed -i /^STORAGE_URL=/d deploy/.env; deploy/start; deploy/verify place; deploy/restore place");

        async Task SurvivesAsync(string procedure)
        {
            await stack.RunAsync($"{procedure}\ndeploy/verify --content");
            await _account.PlayAsync(video, Smoke.Within);
            Assert.Equal(chunks, await Smoke.PlayChunksAsync(stack.SmartClient, video));
            await _account.PlayAsync(await _account.UploadAsync(new ByteArrayContent(_clip)), Smoke.Within);
        }
    }

    private Task<string> LoggedAsync(string container, string text) =>
        Poll.UntilAsync(
            () => stack.RunAsync($"$ENGINE logs {container} 2>&1"),
            log => log.Contains(text, StringComparison.Ordinal),
            Smoke.Within,
            $"'{text}' in the log of {container}"
        );
}
