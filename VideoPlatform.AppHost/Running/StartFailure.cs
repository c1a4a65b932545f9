namespace VideoPlatform.AppHost.Running;

/// <summary>Says why a start cannot succeed, so that nothing has to wait for a timeout.</summary>
public sealed class StartFailure
{
    private readonly TaskCompletionSource<string> _reason = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Completes with the name and the last lines of the first resource that cannot start.</summary>
    public Task<string> Reason => _reason.Task;

    internal void Report(string resource, string lastLines) =>
        _reason.TrySetResult($"{resource} cannot start. Its last lines:{Environment.NewLine}{lastLines}");
}
