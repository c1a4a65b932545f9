using Lifecycle.Contracts.Jobs;
using Lifecycle.Contracts.Tasks;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Tasks;
using Processing.Worker;
using Processing.Worker.Tasks;

namespace Worker.Tests.Machines;

public sealed class JobKindTests(Servers servers)
{
    [Fact]
    public void A_faulty_definition_stops_the_worker()
    {
        Assert.Contains("mend has no handlers", Refusal(all => all.Covering([new("mend")])), StringComparison.Ordinal);
        Assert.Contains(
            "from Plan to Finalize",
            Refusal(all => all.Add<ITaskHandler>(new("mend", TaskKind.Plan))),
            StringComparison.Ordinal
        );
        Assert.Contains("defined once", Refusal(all => all.Add<ITaskHandler>(JobKind.Edge)), StringComparison.Ordinal);

        static string Refusal(Func<TaskHandlers, TaskHandlers> define) =>
            Assert.Throws<InvalidOperationException>(() => define(WorkerServices.Handlers(_ => null!))).Message;
    }

    [Fact]
    public void Every_handler_belongs_to_a_kind()
    {
        HashSet<Type> used = [];

        WorkerServices.Handlers(type =>
        {
            used.Add(type);
            return null!;
        });

        var classes = typeof(ITaskHandler).Assembly.GetTypes().Where(type => type.IsClass && type.IsAssignableTo(typeof(ITaskHandler)));
        Assert.Equal(classes.ToHashSet(), used);
    }

    [Fact]
    public async Task A_job_of_a_later_version_is_shown_recovered_and_cancelled_but_not_claimed()
    {
        await using var store = await servers.CreateStoreAsync(Ct);
        var (queue, jobs) = (store.Get<TaskQueue>(), store.Get<JobStore>());
        var video = await store.UploadAsync(await Sources.WriteAsync([1], "bin"));
        NewJob later = new(new("dub"), Version: 0, Priority: 10);
        var (_, job) = await jobs.CreateAsync(video, later, [], null, Ct);

        Assert.Equal(JobKind.Ingest, (await queue.ClaimAsync("worker-0", new(9, 9, 9), Ct)).Task?.Job);
        Assert.Null((await queue.ClaimAsync("worker-0", new(9, 9, 9), Ct)).Task);
        Assert.Equal(
            ["dub", "ingest"],
            (await jobs.ListAsync(null, video, null, null, 9, Ct)).Select(each => each.Kind.Name).Order(StringComparer.Ordinal)
        );

        // A worker of that version claims it and dies.
        await store.ExecuteAsync("update tasks set state = 'leased', lease_token = 0, lease_until = now() where job_id = $1", job);
        await store.Get<StalledWorkRecovery>().PassAsync(Ct);
        Assert.Equal((TaskState.Runnable, 2), (await jobs.TasksAsync(job, Ct)).Select(task => (task.State, task.Attempt)).Single());
        Assert.Equal(JobState.Cancelled, (await jobs.MoveAsync(job, JobTrigger.Cancelled, Ct)).State);
    }
}
