using static VideoPlatform.Cli.Commands.SharedInputs;

namespace VideoPlatform.Cli.Commands;

internal static class RetentionCommands
{
    private static readonly Argument<string> _entry = new("id") { Description = "The id from 'vp trash'" };
    private static readonly Option<bool> _undo = new("--undo") { Description = "End it" };
    private static readonly Option<int?> _days = new("--trash-days") { Description = "How long the trash keeps things: 0 to 365" };
    private static readonly Option<int?> _archive = new("--archive-months")
    {
        Description = "Archive after this long without use; 0 is never",
    };
    private static readonly Option<int?> _trash = new("--trash-months") { Description = "Delete after this long without use; 0 is never" };
    private static readonly Option<bool?> _lms = new("--remove-lms-accounts")
    {
        Description = "After 13 months without a launch: true or false",
    };
    private static readonly Argument<string> _reason = new("reason") { Description = "Only admins read it" };
    private static readonly Argument<DateOnly> _review = new("review") { Description = "The day of its review, such as 2027-09-01" };

    public static Command Trash()
    {
        var trash = CommandCall.Define("trash", "List what can be restored", [Limit], async (call, ct) =>
            call.Print.Table(
                await call.Client.ListTrashAsync(ct: ct).Take(call.Get(Limit) ?? int.MaxValue).ToListAsync(ct),
                ["ID", "KIND", "UNTIL", "TITLE"],
                entry => [entry.Id, entry.Kind, entry.IsHeld ? "held" : $"{entry.Until:yyyy-MM-dd}", entry.Title]
            )
        );
        trash.Add(
            CommandCall.Define("restore", "Restore an entry", [_entry], (call, ct) =>
                call.Client.RestoreFromTrashAsync(call.Get(_entry), ct)
            )
        );
        trash.Add(
            CommandCall.Define("delete", "Delete an entry for good", [_entry], (call, ct) =>
                call.Client.DeleteFromTrashAsync(call.Get(_entry), ct)
            )
        );
        return trash;
    }

    public static Command Archive() =>
        CommandCall.Define("archive", "Keep only a video's file and smallest rendition, until it is played", [VideoId, _undo], (call, ct) =>
            call.Get(_undo) ? call.Client.UnarchiveVideoAsync(call.Get(VideoId), ct) : call.Client.ArchiveVideoAsync(call.Get(VideoId), ct)
        );

    public static Command All()
    {
        var retention = CommandCall.Define(
            "retention",
            "Show or change how long things are kept",
            [_days, _archive, _trash, _lms],
            SetAsync
        );
        retention.Add(CommandCall.Define("preview", "Count what rules would take", [_archive, _trash], PreviewAsync));
        retention.Add(
            CommandCall.Define("warnings", "List your videos that a rule will take", [], async (call, ct) =>
                call.Print.Table(
                    await call.Client.ListRetentionWarningsAsync(ct).ToListAsync(ct),
                    ["ID", "ARCHIVE", "TRASH", "TITLE"],
                    each => [each.VideoId, $"{each.ArchiveOn:O}", $"{each.TrashOn:O}", each.Title]
                )
            )
        );
        retention.Add(
            CommandCall.Define("keep", "Exempt a video from the rules", [VideoId, _undo], (call, ct) =>
                call.Get(_undo)
                    ? call.Client.StopKeepingVideoAsync(call.Get(VideoId), ct)
                    : call.Client.KeepVideoAsync(call.Get(VideoId), ct)
            )
        );
        retention.Add(
            CommandCall.Define("holds", "List the held videos", [], async (call, ct) =>
                call.Print.Table(await call.Client.ListHoldsAsync(ct).ToListAsync(ct), ["ID", "REVIEW", "TITLE", "REASON"], hold =>
                    [hold.VideoId, $"{hold.ReviewOn:O}", hold.Title, hold.Reason]
                )
            )
        );
        retention.Add(
            CommandCall.Define("hold", "Keep a video's files whatever happens", [VideoId, _reason, _review], (call, ct) =>
                call.Client.PlaceHoldAsync(call.Get(VideoId), call.Get(_reason), call.Get(_review), ct)
            )
        );
        retention.Add(
            CommandCall.Define("release", "End a hold", [VideoId], (call, ct) => call.Client.ReleaseHoldAsync(call.Get(VideoId), ct))
        );
        return retention;
    }

    private static async Task SetAsync(CommandCall call, CancellationToken ct)
    {
        RetentionEdit edit = new(call.Get(_days), call.Get(_archive), call.Get(_trash), call.Get(_lms));
        var site = await (edit == new RetentionEdit() ? call.Client.GetRetentionAsync(ct) : call.Client.UpdateRetentionAsync(edit, ct));
        call.Print.Fields(
            site,
            ("trash days", site.IsTrashFixed ? $"{site.TrashDays}, by the configuration" : site.TrashDays),
            ("archive months", site.ArchiveMonths == 0 ? "never" : site.ArchiveMonths),
            ("trash months", site.TrashMonths == 0 ? "never" : site.TrashMonths),
            ("LMS accounts", site.RemovesLmsAccounts ? "removed after 13 months" : "kept")
        );
    }

    private static async Task PreviewAsync(CommandCall call, CancellationToken ct)
    {
        var preview = await call.Client.PreviewRetentionAsync(call.Get(_archive), call.Get(_trash), ct);
        call.Print.Fields(
            preview,
            ("archive", $"{preview.ArchiveVideos} videos, about {preview.ArchiveBytes:N0} bytes"),
            ("trash", $"{preview.TrashVideos} videos, {preview.TrashBytes:N0} bytes"),
            ("LMS accounts", preview.LmsAccounts)
        );
    }
}
