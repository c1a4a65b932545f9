using System.Diagnostics;
using AppHost.Tests.Kubernetes;

namespace AppHost.Tests.Deployments;

/// <summary>Follows docs/administering/upgrade.md from the last release, with that release's own scripts and images.</summary>
[Trait("Category", "Containers")]
public sealed class ComposeUpgradeTests(ITestOutputHelper output)
{
    [Fact]
    public async Task Uploads_and_a_broadcast_go_on_through_the_upgrade_and_the_way_back_which_a_new_feature_ends()
    {
        var release = await PreviousVersion.BuildImagesAsync();
        await using ComposeStack stack = new();
        await stack.InstallAsync(release);
        using var account = await PlatformAccount.RegisterAsync(stack.Gateway);
        var clip = await Smoke.ClipAsync();
        var upload = await SlowUpload.BeginAsync(account.Http, clip);
        using var broadcast = await Broadcast.StartAsync(account, stack.Ingest);
        await using Traffic traffic = new(account, clip, broadcast);
        await traffic.GoesOnAsync();

        foreach (var (version, services) in ((string?, string)[])[(null, "all"), (release, "back"), (null, "all")])
        {
            await upload.StepAsync();
            await stack.UnpackAsync(version);
            var replacing = stack.RunAsync($"deploy/replace {services}");
            var away = await LongestGapAsync(account.Http, replacing);
            await replacing;
            output.WriteLine($"deploy/replace {services}: no connection for {away.TotalSeconds:0.0} s");
            Assert.True(version == release || away.TotalSeconds < 20, $"{away}"); // the script of 1.0.0 waits 30 s for open pages
            await traffic.GoesOnAsync();
        }

        await upload.FinishAsync();
        await traffic.FinishAsync();
        await account.UseFormat5Async();
        var refusal = await stack.RunAsync($"cd deploy; put VERSION {release}; ! ./replace back 2>&1");
        Assert.Contains("needs the backup", refusal, StringComparison.Ordinal);
        await account.PlayAsync(await account.UploadAsync(new ByteArrayContent(clip)), Smoke.Within);
    }

    /// <summary>Keeps a stream of events open, as a page does. A stopping gateway would wait for it, and refuse everybody else.</summary>
    private static async Task<TimeSpan> LongestGapAsync(HttpClient http, Task change)
    {
        var (longest, sinceAnswer) = (TimeSpan.Zero, Stopwatch.StartNew());
        HttpResponseMessage? open = null;
        for (var isLast = false; !isLast; )
        {
            await Task.Delay(TimeSpan.FromMilliseconds(250), TimeProvider.System, Ct);
            try
            {
                using var within = CancellationTokenSource.CreateLinkedTokenSource(Ct);
                within.CancelAfter(TimeSpan.FromSeconds(2));
                var next = await http.GetAsync("/api/v1/events", HttpCompletionOption.ResponseHeadersRead, within.Token);
                open?.Dispose();
                (open, longest, isLast) = (next, sinceAnswer.Elapsed > longest ? sinceAnswer.Elapsed : longest, change.IsCompleted);
                sinceAnswer.Restart();
            }
            catch (Exception away) when (away is HttpRequestException or OperationCanceledException && sinceAnswer.Elapsed < Smoke.Within)
            {
                // The gap goes on.
            }
        }

        open?.Dispose();
        return longest;
    }
}
