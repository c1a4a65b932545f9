using static VideoPlatform.Cli.Commands.SharedInputs;

namespace VideoPlatform.Cli.Commands;

internal static class JobCommands
{
    private static readonly Argument<Guid> _id = new("job") { Description = "The job's id" };
    private static readonly Option<Guid?> _video = new("--video") { Description = "Only the jobs of this video" };

    public static Command All()
    {
        var jobs = CommandCall.Define("jobs", "List and control jobs", [_video, Status, Limit], ListAsync);
        jobs.Add(CommandCall.Define("list", "List jobs", [_video, Status, Limit], ListAsync));
        jobs.Add(Showing("show", "Show a job", (_, _, _) => Task.CompletedTask));
        jobs.Add(Showing("wait", "Wait until a job is completed", (client, id, ct) => client.WaitForJobAsync(id, ct)));
        jobs.Add(Showing("pause", "Pause a job", (client, id, ct) => client.PauseJobAsync(id, ct)));
        jobs.Add(Showing("resume", "Resume a paused job", (client, id, ct) => client.ResumeJobAsync(id, ct)));
        jobs.Add(Showing("cancel", "Cancel a job", (client, id, ct) => client.CancelJobAsync(id, ct)));
        return jobs;
    }

    public static void Print(CommandCall call, Job job) =>
        call.Print.Fields(
            job,
            ("id", job.Id),
            ("video", job.VideoId),
            ("kind", job.Kind),
            ("status", job.Status),
            ("progress", $"{job.Progress:0}%"),
            ("error", job.Error?.Reason),
            ("output", job.Output?.Url)
        );

    private static async Task ListAsync(CommandCall call, CancellationToken ct) =>
        call.Print.Table(
            await call.Client.ListJobsAsync(call.Get(Status), call.Get(_video), ct).Take(call.Get(Limit) ?? int.MaxValue).ToListAsync(ct),
            ["ID", "KIND", "STATUS", "PROGRESS", "VIDEO"],
            job => [job.Id, job.Kind, job.Status, $"{job.Progress:0}%", job.VideoId]
        );

    private static Command Showing(string name, string description, Func<VideoPlatformClient, Guid, CancellationToken, Task> run) =>
        CommandCall.Define(name, description, [_id], async (call, ct) =>
        {
            await run(call.Client, call.Get(_id), ct);
            Print(call, await call.Client.GetJobAsync(call.Get(_id), ct));
        });
}
