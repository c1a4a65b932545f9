using Lifecycle.Contracts.Jobs;

namespace Processing.Worker.Tasks;

/// <summary>The classes that run the tasks of each kind of job. A faulty definition stops the worker at its start.</summary>
/// <param name="create">Returns the instance of a handler's class.</param>
public sealed class TaskHandlers(Func<Type, ITaskHandler> create)
{
    private readonly Dictionary<(JobKind Job, TaskKind Task), ITaskHandler> _handlers = [];

    public TaskHandlers Add<TOnly>(JobKind kind)
        where TOnly : ITaskHandler => Add(kind, (TaskKind.Finalize, typeof(TOnly)));

    public TaskHandlers Add<TPlan, TChunk, TAudio, TFinalize>(JobKind kind)
        where TPlan : ITaskHandler
        where TChunk : ITaskHandler
        where TAudio : ITaskHandler
        where TFinalize : ITaskHandler =>
        Add(
            kind,
            (TaskKind.Plan, typeof(TPlan)),
            (TaskKind.Chunk, typeof(TChunk)),
            (TaskKind.Audio, typeof(TAudio)),
            (TaskKind.Finalize, typeof(TFinalize))
        );

    public TaskHandlers Covering(IReadOnlyList<JobKind> kinds) =>
        kinds.FirstOrDefault(kind => !_handlers.ContainsKey((kind, TaskKind.Finalize))) is { } missing
            ? throw new InvalidOperationException($"Job kind {missing} has no handlers.")
            : this;

    public ITaskHandler Of(ClaimedTask task) => _handlers[(task.Job, task.Kind)];

    private TaskHandlers Add(JobKind kind, params (TaskKind Task, Type Handler)[] tasks)
    {
        if (tasks[0].Task != kind.FirstTask || _handlers.Keys.Any(each => each.Job.Name == kind.Name))
        {
            throw new InvalidOperationException($"Job kind {kind} must be defined once, with Finalize alone or from Plan to Finalize.");
        }

        Array.ForEach(tasks, each => _handlers.Add((kind, each.Task), create(each.Handler)));
        return this;
    }
}
