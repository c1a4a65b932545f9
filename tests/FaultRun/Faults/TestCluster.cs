namespace FaultRun.Faults;

/// <summary>The cluster of <c>scripts/cluster/cluster</c>, in whose network this process runs.</summary>
internal sealed class TestCluster(string script)
{
    public const string Ingest = "rtmp://10.200.0.10:31935/live";

    /// <summary>Where pods reach this process.</summary>
    public const string OwnAddress = "10.200.0.1";

    private const long MaxVolumeBytes = 4L << 30;

    public static Uri Gateway { get; } = new("http://10.200.0.10:30080");

    /// <summary>Refuses to continue if kubectl would act on any other cluster.</summary>
    public static async Task RequireAsync()
    {
        var (_, server, _) = await Command.TryAsync(["kubectl", "config", "view", "--minify", "-o=jsonpath={.clusters[0].cluster.server}"]);
        if (Environment.GetEnvironmentVariable("CLUSTER") is null || server != $"https://{OwnAddress}:6443")
        {
            throw new InvalidOperationException("Faults are only for the test cluster. Use ./test --faults.");
        }
    }

    public Task<string> RunAsync(params string[] words) => Command.RunAsync([script, .. words]);

    /// <returns>False if the container is no longer running.</returns>
    public async Task<bool> SignalAsync(Pod pod, string signal) =>
        await Command.TryAsync([script, "node", pod.Node, .. "ctr -n k8s.io tasks kill --all --signal".Split(' '), signal, pod.Container])
            is { Code: 0 };

    /// <summary>Takes all free space of a store's volume, which must be a small tmpfs.</summary>
    /// <returns>The file to delete afterwards, on the control plane.</returns>
    public async Task<string> FillAsync(string store)
    {
        // Only the cluster's own users can create files there.
        var volume = $"volumes/{Path.GetFileName(await VolumeAsync(store))}";
        var facts = await RunAsync("control", "stat", "--file-system", "--format=%T %S %b %a", volume);
        if (facts.Split(' ') is not ["tmpfs", var size, var total, var free] || long.Parse(size) * long.Parse(total) > MaxVolumeBytes)
        {
            throw new InvalidOperationException($"{volume} is not a tmpfs of at most {MaxVolumeBytes} bytes: {facts}");
        }

        // fallocate is fast, but takes nothing if the store has grown in the meantime. dd takes the rest.
        var file = Path.Combine(volume, "ballast");
        await Command.TryAsync([script, "control", "fallocate", "--length", $"{long.Parse(size) * long.Parse(free) / 100 * 98}", file]);
        var (_, _, errors) = await Command.TryAsync([
            script,
            .. $"control dd if=/dev/zero bs=1M count={MaxVolumeBytes >> 20} oflag=append conv=notrunc".Split(' '),
            $"of={file}",
        ]);
        return errors.Contains("No space left", StringComparison.Ordinal) ? file : throw new IOException($"{volume} is not full: {errors}");
    }

    /// <summary>Lists objects and multipart uploads from MinIO's volume, because its API lists the uploads only of a known key.</summary>
    public async Task<IReadOnlyList<string>> ListBucketAsync()
    {
        // MinIO leaves an empty file if it fails to begin an upload on a full disk. It answers an abort with 204, and keeps the file.
        string[] find = ["find", $"{await VolumeAsync("minio")}/", "-name", "xl.meta", "!", "-empty", "-printf", @"%P\n"];
        (int Code, string Output, string Errors) found = (0, "", "");
        await Wait.ForAsync("a listing during which no folder vanishes", async () => (found = await Command.TryAsync(find)).Code == 0);
        return
        [
            .. found
                .Output.Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Where(path => !path.Contains(".minio.sys/", StringComparison.Ordinal) || path.Split('/').Contains("multipart"))
                .Select(path => Path.GetDirectoryName(path)!),
        ];
    }

    private Task<string> VolumeAsync(string store) => RunAsync("volume", $"data-video-{store}-0");
}
