using System.Security.Cryptography;
using AppHost.Tests.Deployments;
using Testing.Media;

namespace AppHost.Tests.Kubernetes;

/// <summary>Follows docs/administering/upgrade.md from the last release, with that release's own chart and images.</summary>
[Trait("Category", "Cluster")]
public sealed class ClusterUpgradeTests(ITestOutputHelper output)
{
    private static readonly TimeSpan _between = TimeSpan.FromMilliseconds(500);

    [Fact]
    public async Task A_player_an_upload_and_a_broadcast_see_no_error_during_an_upgrade_and_a_rollback()
    {
        var release = await PreviousVersion.BuildImagesAsync();
        await Cluster.RunAsync(
            $$$"""
            cluster uninstall
            cluster load $(podman images --format '{{.Repository}}:{{.Tag}}' | grep ':{{{release}}}$')
            chart=$(mktemp -d)
            git archive {{{release}}}:deploy/helm/videoplatform | tar -x -C $chart
            helm install video $chart --values scripts/cluster/values.yaml --set images.tag={{{release}}} \
              --wait --wait-for-jobs --timeout 15m
            rm -r $chart
            """
        );
        using var account = await PlatformAccount.RegisterAsync(Cluster.Gateway);
        var clip = await Smoke.ClipAsync();
        // Private, so that the gateway's cache cannot hide an outage of Streaming.Api.
        var video = await (await SlowUpload.BeginAsync(account.Http, clip)).FinishAsync();
        var expected = await PlayAsync(video);
        var upload = await SlowUpload.BeginAsync(account.Http, clip);
        using var broadcast = await Broadcast.StartAsync(account, Cluster.Ingest);
        await using Traffic traffic = new(account, clip, broadcast);
        await traffic.GoesOnAsync();

        var upgrade = $"cluster install --set services.ingest.image=localhost/videoplatform/ingest:{release}";
        foreach (var (command, oldTag) in ((string, string)[])[(upgrade, release), ("helm rollback video --wait --timeout 15m", "test")])
        {
            var change = Cluster.RunAsync(
                $$"""
                {{command}}
                # The pinned ingest stays, and so does the draining worker that encodes the broadcast.
                images() { kubectl get pods -o custom-columns=':spec.containers[0].image' | grep -vE '/(ingest|processing-worker):'; }
                while images | grep ':{{oldTag}}$'; do sleep 5; done
                """
            );
            var playing = RepeatAsync(change, async () => Assert.Equal(expected, await PlayAsync(video)));
            var uploading = RepeatAsync(change, upload.StepAsync);
            await Task.WhenAll(change, playing, uploading);
            output.WriteLine($"{command}: {await playing} plays, {await uploading} PATCHes, {upload.Resumptions} resumptions so far");
            await traffic.GoesOnAsync();
        }

        await traffic.FinishAsync();
        Assert.Equal(expected, await PlayAsync(await upload.FinishAsync()));
    }

    /// <summary>Loads every playlist and segment without a retry, and returns a digest of the segments.</summary>
    private static async Task<byte[]> PlayAsync(Uri manifest)
    {
        var video = await HlsVideo.OpenAsync(manifest);
        byte[] content = [.. video.Tracks.SelectMany(track => track.Segments).SelectMany(segment => segment.Content)];
        Assert.NotEmpty(content);
        return SHA256.HashData(content);
    }

    private static async Task<int> RepeatAsync(Task until, Func<Task> step)
    {
        var steps = 0;
        for (; !until.IsCompleted; steps++)
        {
            await step();
            await Task.Delay(_between, TimeProvider.System, Ct);
        }

        return steps;
    }
}
