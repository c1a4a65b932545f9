using System.Security.Cryptography;
using AppHost.Tests.Deployments;
using Testing.Media;

namespace AppHost.Tests.Kubernetes;

/// <summary>Upgrades from the images with the tag UPGRADE_FROM_TAG, or else from the same images under another tag.</summary>
[Trait("Category", "Cluster")]
public sealed class ClusterUpgradeTests(ITestOutputHelper output)
{
    private static readonly TimeSpan _between = TimeSpan.FromMilliseconds(500);

    [Fact]
    public async Task A_player_and_a_resumable_upload_see_no_error_during_an_upgrade_and_a_rollback()
    {
        await Cluster.RunAsync(
            """
            cluster uninstall
            for node in node1 node2; do
              for image in $(cluster node $node ctr -n k8s.io images list -q | grep ":${UPGRADE_FROM_TAG:-test}$"); do
                cluster node $node ctr -n k8s.io images tag --force $image ${image%:*}:before
              done
            done
            """
        );
        await Cluster.InstallAsync("--set images.tag=before");
        using var account = await PlatformAccount.RegisterAsync(Cluster.Gateway);
        var clip = await Smoke.ClipAsync();
        // Private, so that the gateway's cache cannot hide an outage of Streaming.Api.
        var video = await (await SlowUpload.BeginAsync(account.Http, clip)).FinishAsync();
        var expected = await PlayAsync(video);
        var upload = await SlowUpload.BeginAsync(account.Http, clip);

        foreach (
            var (command, oldTag) in ((string, string)[])
                [("cluster install", "before"), ("helm rollback video --wait --timeout 15m", "test")]
        )
        {
            var change = Cluster.RunAsync(
                $"""
                {command}
                while kubectl get pods -o custom-columns=':spec.containers[0].image' | grep ':{oldTag}$'; do sleep 5; done
                """
            );
            var playing = RepeatAsync(change, async () => Assert.Equal(expected, await PlayAsync(video)));
            var uploading = RepeatAsync(change, upload.StepAsync);
            await Task.WhenAll(change, playing, uploading);
            output.WriteLine($"{command}: {await playing} plays, {await uploading} PATCHes, {upload.Resumptions} resumptions so far");
        }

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
