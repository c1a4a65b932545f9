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
            .Describe("listDividedCues", "List the caption cues that a trim divides")
            .Query<double>("start", "Of a trim to try, in seconds of the untrimmed video. Without start and end, the served trim counts.")
            .Query<double>("end", "The same for its end.")
            .Returns<DividedCuesBody>(200, "Up to 20 cues of each track.")
            .WithExample("""{"cues":[{"language":"en","start":9.5,"end":12.7,"text":"Can you hear me?","shown":false}]}""")
            .Fails(Problems.InvalidField);

    private static async Task<IResult> ListAsync(
        ManagedVideo managed,
        double? start,
        double? end,
        CaptionStore captions,
        CancellationToken ct
    )
    {
        if ((start, end) is not (null or >= 0, null or >= 0))
        {
            return Problems.InvalidField.ToResult("start and end must be seconds from 0.");
        }

        var range = (start ?? end) is null ? managed.Video.Range : new SourceRange(start ?? 0, end);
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
