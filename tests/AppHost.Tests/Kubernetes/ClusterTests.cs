using AppHost.Tests.Deployments;

namespace AppHost.Tests.Kubernetes;

/// <summary>Carries out the procedures of docs/administering/kubernetes.md on a running release.</summary>
[Trait("Category", "Cluster")]
public sealed class ClusterTests : IClassFixture<FullRelease>
{
    [Fact]
    public Task The_tutorial_works() => Tutorial.WalkAsync(Cluster.Gateway, Cluster.SmartClient, new(new Uri(Cluster.Ingest), "/"));

    [Fact]
    public async Task The_stores_pass_the_preflight() =>
        Assert.Matches(@"Phase:\s+Succeeded", await Cluster.RunAsync("helm test video || ! kubectl logs job/video-preflight"));

    [Fact]
    public async Task The_namespace_refuses_an_unrestricted_pod_and_accepts_every_option_of_the_chart()
    {
        var refusal = await Cluster.RunAsync("! kubectl run plain --image none --dry-run=server 2>&1");
        Assert.Contains("violates PodSecurity \"restricted", refusal, StringComparison.Ordinal);
        var accepted = await Cluster.RunAsync(
            $"""
            helm template all {RenderedChart.Folder} {RenderedChart.AllOptions} --set monitoring.enabled=false |
              kubectl create --dry-run=server --warnings-as-errors -f -
            """
        );
        Assert.Contains("horizontalpodautoscaler", accepted, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Each_node_has_a_replica_that_reports_the_metric_of_the_autoscaler()
    {
        var nodes = await Cluster.RunAsync(
            """
            kubectl get pods -l app.kubernetes.io/component=upload-api --no-headers -o custom-columns=:spec.nodeName,:status.podIP | sort |
              while read -r node address; do
                until curl -sf $address:9464/metrics | grep ^videoplatform_queue_age_seconds >&2; do ((SECONDS < 120)); sleep 2; done
                echo $node
              done
            """
        );
        Assert.Equal("node1\nnode2\n", nodes);
    }

    [Fact]
    public async Task A_scheduled_backup_brings_back_a_deleted_video()
    {
        using var account = await PlatformAccount.RegisterAsync(Cluster.Gateway);
        var video = await account.UploadChunksAsync(await Smoke.ClipAsync());
        await account.PlayAsync(video, Smoke.Within);
        var chunks = await Smoke.PlayChunksAsync(Cluster.SmartClient, video);
        const string Completes = "kubectl wait --for condition=Complete --timeout 4m $job || { kubectl logs $job; false; }";
        await Cluster.RunAsync(
            $$$"""
            kubectl patch cronjob video-backup -p '{"spec":{"schedule":"* * * * *"}}'
            until job=$(kubectl get jobs -o name | grep video-backup); do ((SECONDS < 120)); sleep 2; done
            kubectl patch cronjob video-backup -p '{"spec":{"suspend":true}}'
            {{{Completes}}}
            """
        );
        using var deleted = await account.Http.DeleteAsync($"/api/v1/videos/{video}", Ct);
        deleted.EnsureSuccessStatusCode();
        Assert.NotEqual("READY", await account.StateAsync(video));

        await Cluster.RunAsync(
            $"""
            job=$(kubectl create job restore --from cronjob/video-backup --dry-run=client -o json |
              jq '.spec.template.spec.containers[0].args |= ["restore", .[1], "--replace"] | .spec.backoffLimit = 0' |
              kubectl create -o name -f -)
            {Completes}
            """
        );
        await account.PlayAsync(video, Smoke.Within);
        Assert.Equal(chunks, await Smoke.PlayChunksAsync(Cluster.SmartClient, video));
    }

    [Fact]
    public async Task A_terminating_worker_stays_until_its_broadcast_has_ended()
    {
        using var account = await PlatformAccount.RegisterAsync(Cluster.Gateway);
        string busy;
        using (var broadcast = await Broadcast.StartAsync(account, Cluster.Ingest))
        {
            busy = await Cluster.RunAsync(
                $$"""
                stream=$gateway/stream/{{broadcast.Id}}
                until track=$(curl -sf $stream/manifest | grep -v '^#' | tail -n 1); do ((SECONDS < 120)); sleep 1; done
                workers=$(kubectl get pods -l app.kubernetes.io/component=processing-worker -o name)
                # Not deleted: on two cores, the start of their successors would starve the encoder.
                kubectl scale deployment/video-processing-worker --replicas 0 >&2
                trap 'kubectl scale deployment/video-processing-worker --replicas 2 >&2' EXIT
                # Forty seconds more: twice as long as a pod takes to stop without draining.
                segments() { curl -sf $stream/$track | grep -c EXTINF; }
                enough=$(($(segments) + 20))
                until (($(segments) >= enough)); do
                  ((SECONDS < 300)); sleep 2
                  curl -sf $stream/$track | awk '/DISCONTINUITY$|ENDLIST/ { print; exit 1 }'
                done
                kubectl get --ignore-not-found -o name $workers | xargs
                """
            );
        }

        Assert.StartsWith("pod/", busy, StringComparison.Ordinal);
        await Cluster.RunAsync(
            $"""
            kubectl wait --for delete --timeout 3m {busy}
            kubectl rollout status deployment/video-processing-worker
            """
        );
    }

    /// <summary>Starts another worker in the pod, whose ffmpeg is a script that reports what it may do, and fails.</summary>
    [Fact]
    public async Task Ffmpeg_has_the_restrictions_that_the_guide_lists()
    {
        var log = await Cluster.RunAsync(
            """
            kubectl exec -i deployment/video-processing-worker -- bash << 'POD'
            mkdir -p /tmp/trial/bin && cd /tmp/trial
            cat > bin/ffmpeg << 'END'
            #!/usr/bin/env bash
            [[ $* == *-enc_time_base* ]] || exec ffmpeg "$@"
            try() { (eval "$2") &> /dev/null && printf '%s ' "$1=yes" || printf '%s ' "$1=no"; } >&2
            try libraries 'ls /usr/lib'
            try secrets 'printenv ConnectionStrings__videodb || cat /proc/1/environ'
            try read 'ls /tmp'
            try write 'touch /tmp/written'
            try signal 'kill -0 1'
            try tcp ': > /dev/tcp/127.0.0.1/8080'
            try udp 'echo > /dev/udp/127.0.0.1/8080'
            try unlimited 'ulimit -v -t -f | grep unlimited'
            exit 1
            END
            chmod +x bin/ffmpeg
            HTTP_PORTS=8099 Metrics__Port=9499 transcoder__ffmpegPath=$PWD/bin/ffmpeg env -C /app timeout 120 start &> log < /dev/null &
            until grep -q unlimited= log || ((SECONDS > 120)); do sleep 1; done
            kill $!; wait; cat log
            POD
            """
        );
        TestContext.Current.TestOutputHelper!.WriteLine(log);
        Assert.Contains("no network False, parent-death signal True, separate user False", log, StringComparison.Ordinal);
        Assert.Contains("libraries=yes secrets=no read=no write=no signal=no tcp=no udp=yes unlimited=no", log, StringComparison.Ordinal);
    }
}
