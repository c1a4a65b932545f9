using System.Collections.Concurrent;
using System.Diagnostics;

namespace FaultRun.Faults;

/// <param name="Container">containerd's id of the running container, or empty.</param>
internal sealed record Pod(string Name, string Component, string Node, string Container, bool IsReady);

/// <summary>The pods of the services and stores. One watch costs far less processor time than polling with kubectl.</summary>
internal sealed class PodWatch : IDisposable
{
    private const string Fields =
        @"{.type},{.object.metadata.name},{.object.metadata.labels.app\.kubernetes\.io/component},{.object.spec.nodeName},"
        + "{.object.status.containerStatuses[?(@.state.running)].containerID},"
        + """{.object.status.conditions[?(@.type=="Ready")].status},{.object.metadata.deletionTimestamp}{"\n"}""";

    private readonly ConcurrentDictionary<string, Pod> _pods = new();
    private readonly Process _kubectl;

    public PodWatch()
    {
        string[] arguments = ["get", "pods", "--selector=!job-name", "--watch", "--output-watch-events", $"--output=jsonpath={Fields}"];
        _kubectl = Process.Start(new ProcessStartInfo("kubectl", arguments) { RedirectStandardOutput = true })!;
        _kubectl.OutputDataReceived += (_, line) => Update(line.Data?.Split(','));
        _kubectl.BeginOutputReadLine();
    }

    /// <summary>Without those that are terminating.</summary>
    public IReadOnlyList<Pod> All => [.. _pods.Values.OrderBy(pod => pod.Node).ThenBy(pod => pod.Name)];

    public IReadOnlyList<Pod> Of(string component) => [.. All.Where(pod => pod.Component == component)];

    public Task ReadyAsync() => Wait.ForAsync("all pods to be ready", () => !_pods.IsEmpty && All.All(pod => pod.IsReady));

    public void Dispose()
    {
        _kubectl.Kill();
        _kubectl.Dispose();
    }

    private void Update(string[]? fields)
    {
        if (fields is [not "DELETED", var name, var component, var node, var container, var ready, ""])
        {
            _pods[name] = new(name, component, node, container.Split('/')[^1], ready == "True");
        }
        else if (fields is [_, var deleted, ..])
        {
            _pods.TryRemove(deleted, out _);
        }
    }
}
