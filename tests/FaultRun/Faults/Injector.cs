namespace FaultRun.Faults;

/// <summary>Applies faults and undoes them. A fault is recorded only once it has taken effect.</summary>
internal sealed class Injector(TestCluster cluster, PodWatch pods, History history)
{
    private const int MaxOverlap = 3;

    /// <summary>Always starts the first fault whose component has no other. A drain needs ready pods, so it runs alone.</summary>
    public async Task RunAsync(IEnumerable<Fault> schedule)
    {
        var waiting = schedule.ToList();
        List<(Fault Fault, Task Work)> active = [];
        while (waiting.Count > 0)
        {
            active.RemoveAll(each => each.Work.IsCompleted);
            var next = waiting.Find(fault => !active.Exists(each => each.Fault.Component == fault.Component));
            if (next is null || active.Count >= (next.Kind == FaultKind.DrainNode ? 1 : MaxOverlap))
            {
                await Task.WhenAny(active.Select(each => each.Work));
                continue;
            }

            waiting.Remove(next);
            await Wait.SecondsAsync(next.DelaySeconds);
            active.Add((next, history.AttemptAsync($"{next.Kind} of {next.Component}", () => ApplyAsync(next))));
            await (next.Kind == FaultKind.DrainNode ? active[^1].Work : Task.CompletedTask);
        }

        await Task.WhenAll(active.Select(each => each.Work));
    }

    private async Task ApplyAsync(Fault fault)
    {
        await (
            fault.Kind switch
            {
                FaultKind.Freeze => FreezeAsync(fault),
                FaultKind.FillVolume => FillAsync(fault),
                FaultKind.CutNode => CutAsync(fault),
                FaultKind.DrainNode => DrainAsync(fault),
                FaultKind.DeletePod => RestartAsync(fault, DeleteAsync),
                _ => RestartAsync(fault, pod => cluster.SignalAsync(pod, "SIGKILL")),
            }
        );
        history.Add(new FaultEnded(fault.Kind, fault.Component));
    }

    private static async Task<bool> DeleteAsync(Pod pod) =>
        await Command.TryAsync(["kubectl", "delete", "pod", pod.Name, "--wait=false"]) is { Code: 0 };

    private async Task<IReadOnlyList<Pod>> HitAsync(Fault fault, Func<Pod, Task<bool>> hit)
    {
        IReadOnlyList<Pod> targets = [];
        await Wait.ForAsync($"a running pod of {fault.Component}", async () =>
        {
            var running = pods.Of(fault.Component).Where(pod => pod.Container.Length > 0).ToList();
            targets = fault.Kind == FaultKind.KillAll || running.Count == 0 ? running : [running[fault.Choice % running.Count]];
            return targets.Count > 0 && !(await Task.WhenAll(targets.Select(hit))).Contains(false);
        });
        history.Add(new FaultApplied(fault.Kind, string.Join(' ', targets.Select(pod => $"{pod.Node}/{pod.Name}"))));
        return targets;
    }

    private async Task RestartAsync(Fault fault, Func<Pod, Task<bool>> end)
    {
        var replicas = pods.Of(fault.Component).Count;
        var ended = (await HitAsync(fault, end)).Select(pod => pod.Container).Append("").ToHashSet();
        await Wait.ForAsync($"{fault.Component} to recover", () =>
            pods.Of(fault.Component).Count(pod => pod.IsReady && !ended.Contains(pod.Container)) >= replicas
        );
    }

    private async Task FreezeAsync(Fault fault)
    {
        var frozen = await HitAsync(fault, pod => cluster.SignalAsync(pod, "SIGSTOP"));
        await Wait.SecondsAsync(fault.Seconds);
        await cluster.SignalAsync(frozen[0], "SIGCONT");
        await Wait.SecondsAsync(3); // it acts on its lost leases before the next fault can kill it
    }

    private async Task FillAsync(Fault fault)
    {
        var ballast = await cluster.FillAsync(fault.Component);
        history.Add(new FaultApplied(fault.Kind, fault.Component));
        await Wait.SecondsAsync(fault.Seconds);
        await cluster.RunAsync("control", "rm", ballast);
    }

    private async Task CutAsync(Fault fault)
    {
        var (node, description) = ChooseNode(fault);
        await cluster.RunAsync("cut", node);
        history.Add(new FaultApplied(fault.Kind, description));
        await Wait.SecondsAsync(fault.Seconds);
        await cluster.RunAsync("join", node);
        await Command.RunAsync("kubectl", "wait", "--for=condition=Ready", $"node/{node}", "--timeout=120s");
    }

    private async Task DrainAsync(Fault fault)
    {
        var (node, description) = ChooseNode(fault);
        await Command.RunAsync("kubectl", "cordon", node);
        history.Add(new FaultApplied(fault.Kind, description));
        try
        {
            await Command.RunAsync("kubectl", "drain", node, "--delete-emptydir-data", "--timeout=300s");
        }
        finally
        {
            await Command.RunAsync("kubectl", "uncordon", node);
        }

        await pods.ReadyAsync();

        // Kubernetes moves nothing back, and a later cut should separate replicas.
        await Task.WhenAll(pods.All.GroupBy(pod => pod.Component).SelectMany(replicas => replicas.Skip(1)).Select(DeleteAsync));
    }

    private (string Node, string Description) ChooseNode(Fault fault)
    {
        var nodes = pods.All.Where(pod => pod.Node.Length > 0).GroupBy(pod => pod.Node, pod => pod.Component).ToList();
        var node = nodes[fault.Choice % nodes.Count];
        return (node.Key, $"{node.Key} with {string.Join(' ', node)}");
    }
}
