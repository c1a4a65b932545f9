using static VideoPlatform.Cli.Commands.SharedInputs;

namespace VideoPlatform.Cli.Commands;

internal static class CourseCommands
{
    public static Command All() => new("courses", "List your courses, and see how they are watched") { List(), Views(), Completion() };

    private static Command List()
    {
        Option<string> search = new("--search") { Description = "Words in titles" };
        return CommandCall.Define("list", "List your playlists, and the courses shared with you", [search, Limit], async (call, ct) =>
            call.Print.Table(
                await call.Client.ListCoursesAsync(call.Get(search), "mine", ct).Take(call.Get(Limit) ?? int.MaxValue).ToListAsync(ct),
                ["ID", "KIND", "ROLE", "TITLE"],
                course => [course.Id, course.Kind, course.Role ?? "owner", course.Title]
            )
        );
    }

    private static Command Completion()
    {
        Argument<Guid> playlist = new("playlist") { Description = "The playlist's id" };
        return new("completion", "Ask who finishes which video of a playlist")
        {
            CommandCall.Define("ask", "Record it from now on. Viewers get a notice before they play", [playlist], (call, ct) =>
                call.Client.AskForCompletionAsync(call.Get(playlist), ct)
            ),
            CommandCall.Define("show", "Print who has finished which video, as CSV", [playlist], async (call, ct) =>
            {
                await using var output = Console.OpenStandardOutput();
                await call.Client.DownloadCompletionAsync(call.Get(playlist), output, ct);
            }),
            CommandCall.Define("stop", "Stop asking, and delete what was recorded", [playlist], (call, ct) =>
                call.Client.StopCompletionAsync(call.Get(playlist), ct)
            ),
        };
    }

    private static Command Views()
    {
        Argument<Guid> playlist = new("playlist") { Description = "The playlist's id" };
        Option<DateOnly?> from = new("--from") { Description = "The first day, such as 2025-01-17. Default: a period of 30 days" };
        Option<DateOnly?> to = new("--to") { Description = "The last day. Default: today" };
        return CommandCall.Define("views", "Show the views of a playlist's videos", [playlist, from, to], async (call, ct) =>
            call.Print.Table(
                (await call.Client.GetPlaylistAnalyticsAsync(call.Get(playlist), call.Get(from), call.Get(to), ct)).Videos,
                ["ID", "VIEWS", "MINUTES", "TITLE"],
                video => [video.VideoId, video.Total.Views, Math.Round(video.Total.WatchSeconds / 60), video.Title]
            )
        );
    }
}
