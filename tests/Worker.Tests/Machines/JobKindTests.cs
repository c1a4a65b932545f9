using Lifecycle.Contracts.Jobs;
using Lifecycle.Contracts.Tasks;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Tasks;
using Microsoft.Extensions.DependencyInjection;
using Processing.Worker.Tasks;

namespace Worker.Tests.Machines;

public sealed class JobKindTests(Servers servers)
{
    [Fact]
    public void A_faulty_definition_stops_the_worker()
    {
        using var services = new ServiceCollection().BuildServiceProvider();

        Assert.Contains("names MendTask", Refusal(new JobKind("mend", (TaskKind.Finalize, "MendTask"))), StringComparison.Ordinal);
        Assert.Contains("from Plan to Finalize", Refusal(new JobKind("mend", (TaskKind.Plan, "PlanTask"))), StringComparison.Ordinal);
        Assert.Contains("defined once", Refusal(JobKind.Edge, JobKind.Edge), StringComparison.Ordinal);

        string Refusal(params JobKind[] kinds) => Assert.Throws<InvalidOperationException>(() => new TaskHandlers(services, kinds)).Message;
    }

    [Fact]
    public void Every_handler_belongs_to_a_kind() =>
        Assert.Equal(
            typeof(ITaskHandler)
                .Assembly.GetTypes()
                .Where(type => type.IsClass && type.IsAssignableTo(typeof(ITaskHandler)))
                .Select(type => type.Name)
                .Order(StringComparer.Ordinal),
            JobKind
                .All.SelectMany(kind => kind.Tasks, (_, task) => task.Handler)
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal)
        );

    [Fact]
    public async Task A_job_of_a_later_version_is_shown_recovered_and_cancelled_but_not_claimed()
    {
        await using var store = await servers.CreateStoreAsync(Ct);
        var (queue, jobs) = (store.Get<TaskQueue>(), store.Get<JobStore>());
        var video = await store.UploadAsync(await Sources.WriteAsync([1], "bin"));
        NewJob later = new(new("dub", (TaskKind.Finalize, "DubTask")), Version: 0, Priority: 10);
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
