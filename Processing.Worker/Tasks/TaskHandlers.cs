using Lifecycle.Contracts.Jobs;

namespace Processing.Worker.Tasks;

/// <summary>Creates the handlers that the kinds of jobs name. A faulty definition stops the worker at its start.</summary>
public sealed class TaskHandlers
{
    private readonly Dictionary<(JobKind, TaskKind), ITaskHandler> _handlers = [];

    public TaskHandlers(IServiceProvider services, IReadOnlyList<JobKind> kinds)
    {
        var classes = typeof(ITaskHandler).Assembly.GetTypes().Where(type => type.IsAssignableTo(typeof(ITaskHandler))).ToList();
        foreach (var kind in kinds)
        {
            var isOrdered = kind.Tasks is [(TaskKind.Finalize, _)] or [(TaskKind.Plan, _), .., (TaskKind.Finalize, _)];
            if (!isOrdered || kinds.Count(other => other.Name == kind.Name) > 1)
            {
                throw new InvalidOperationException($"Job kind {kind} must be defined once, with Finalize alone or from Plan to Finalize.");
            }

            foreach (var (task, name) in kind.Tasks)
            {
                var type = classes.Find(each => each.Name == name)
                    ?? throw new InvalidOperationException($"Job kind {kind} names {name}, which is no {nameof(ITaskHandler)}.");
                _handlers.Add((kind, task), (ITaskHandler)ActivatorUtilities.GetServiceOrCreateInstance(services, type));
            }
        }
    }

    public ITaskHandler Of(ClaimedTask task) => _handlers[(task.Job, task.Kind)];
}
