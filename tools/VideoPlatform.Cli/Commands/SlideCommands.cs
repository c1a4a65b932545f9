using static VideoPlatform.Cli.Commands.SharedInputs;

namespace VideoPlatform.Cli.Commands;

internal static class SlideCommands
{
    private static readonly Argument<Guid[]> _slides = new("slide") { Description = "Slides' ids", Arity = ArgumentArity.ZeroOrMore };
    private static readonly Option<bool> _all = new("--all") { Description = "All slides of the video" };

    public static Command All() =>
        new("slides", "Find, review and approve a video's slides")
        {
            CommandCall.Define("list", "List a video's slides; --json has their whole text", [VideoId], ListAsync),
            CommandCall.Define("find", "Have the slides found in idle time; this deletes the present ones", [VideoId], FindAsync),
            CommandCall.Define("approve", "Show slides to viewers and to the search", [VideoId, _slides, _all], ApproveAsync),
            CommandCall.Define("delete", "Delete the pictures and texts of slides", [VideoId, _slides, _all], DeleteAsync),
            CommandCall.Define("chapters", "Replace the chapters by the headings of the approved slides", [VideoId], MakeChaptersAsync),
        };

    private static async Task ListAsync(CommandCall call, CancellationToken ct) =>
        Print(call, await call.Client.GetSlidesAsync(call.Get(VideoId), ct));

    private static async Task FindAsync(CommandCall call, CancellationToken ct) =>
        Print(call, await call.Client.FindSlidesAsync(call.Get(VideoId), ct));

    private static async Task ApproveAsync(CommandCall call, CancellationToken ct)
    {
        var id = call.Get(VideoId);
        var ids = ChosenOf(call) ?? [.. (await call.Client.GetSlidesAsync(id, ct)).Slides.Select(slide => slide.Id)];
        await (ids.Length > 0 ? call.Client.ApproveSlidesAsync(id, ids, ct) : Task.CompletedTask);
        await ListAsync(call, ct);
    }

    private static async Task DeleteAsync(CommandCall call, CancellationToken ct)
    {
        var (id, chosen) = (call.Get(VideoId), ChosenOf(call));
        await (chosen is null ? call.Client.DeleteSlidesAsync(id, ct) : Task.CompletedTask);
        foreach (var slide in chosen ?? [])
        {
            await call.Client.DeleteSlideAsync(id, slide, ct);
        }

        await ListAsync(call, ct);
    }

    private static async Task MakeChaptersAsync(CommandCall call, CancellationToken ct)
    {
        await call.Client.MakeChaptersOfSlidesAsync(call.Get(VideoId), ct);
        var chapters = (await call.Client.GetChaptersAsync(call.Get(VideoId), ct)).Chapters;
        call.Print.Table(chapters, ["SECOND", "TITLE"], each => [each.Start, each.Title]);
    }

    /// <returns><see langword="null"/> for all.</returns>
    private static Guid[]? ChosenOf(CommandCall call) =>
        (call.Get(_slides), call.Get(_all)) switch
        {
            ([], true) => null,
            ([_, ..] ids, false) => ids,
            _ => throw new ExitException(ExitStatus.Usage, "Name either slides or --all."),
        };

    private static void Print(CommandCall call, SlideList list)
    {
        if (call.Get(CommandCall.Json))
        {
            call.Print.Result(list);
            return;
        }

        call.Print.Line(
            $"Search for slides: {list.Status}. {list.Job?.Error?.Reason ?? (list.CanFind ? "" : "No worker has Tesseract.")}".Trim()
        );
        call.Print.Table(list.Slides, ["ID", "SECOND", "APPROVED", "HEADING"], each =>
            [each.Id, each.Start, each.Approved ? "yes" : "no", each.Heading]
        );
    }
}
