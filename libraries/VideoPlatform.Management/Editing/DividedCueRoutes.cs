using Lifecycle.Contracts.Captions;
using Lifecycle.Contracts.Media;
using Lifecycle.Store.Captions;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Editing;

/// <summary>Shows an owner the cues at a cut, which can say what was cut off.</summary>
internal static class DividedCueRoutes
{
    public static void Map(RouteGroupBuilder video) =>
        video
            .MapGet("/trim/cues", ListAsync)
            .AllowEditors()
            .Describe("listDividedCues", "List the caption cues that a trim or a cut divides")
            .Query<double>("start", "Of a trim to try, in seconds of the untrimmed video. Without start and end, the served trim counts.")
            .Query<double>("end", "The same for its end.")
            .Query("cuts", "Cuts to try, such as `1.5-3,10-12.25`, or empty for none. Default: the served ones.")
            .Returns<DividedCuesBody>(200, "Up to 20 cues of each track, and 4 more for each cut.")
            .WithExample("""{"cues":[{"language":"en","start":9.5,"end":12.7,"text":"Can you hear me?","shown":false}]}""")
            .Fails(Problems.InvalidField);

    private static async Task<IResult> ListAsync(
        ManagedVideo managed,
        double? start,
        double? end,
        string? cuts,
        CaptionStore captions,
        CancellationToken ct
    )
    {
        if ((start, end) is not (null or >= 0, null or >= 0))
        {
            return Problems.InvalidField.ToResult("start and end must be seconds from 0.");
        }

        RangeChange change = new(start, end, cuts is null ? null : SourceCut.Parse(cuts));
        if (SourceCut.Check(change.Cuts ?? []) is { } fault)
        {
            return Problems.InvalidField.ToResult(fault);
        }

        var range = change.ApplyTo(managed.Video.Range);
        var cues = (await captions.DividedAsync(managed.Video.Id, range, ct)).ConvertAll(each => new DividedCueBody(
            each.Language,
            each.Cue.Start / 1000.0,
            each.Cue.End / 1000.0,
            each.Cue.ToPlainText(),
            each.Cue.IsShownIn(range)
        ));
        return PlainJson.Answer(new DividedCuesBody(cues), EditJson.Default.DividedCuesBody);
    }
}
