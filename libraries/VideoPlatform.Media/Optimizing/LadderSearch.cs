using Lifecycle.Contracts.Media;

namespace VideoPlatform.Media.Optimizing;

/// <summary>Chooses which renditions of a title are worth encoding, and their rate factors.</summary>
/// <param name="rungs">The served H.264 renditions, best first.</param>
internal sealed class LadderSearch(SampleEncodes samples, IReadOnlyList<RenditionPlan> rungs, Catalogue served)
{
    /// <summary>Of the bytes of the rendition that a new one has to beat.</summary>
    private const double MaxShare = 0.95;

    /// <param name="scores">Of the served renditions.</param>
    public async Task<List<(RenditionPlan Rendition, double Ssim)>> ChooseAsync(
        OptimizationGoal goal,
        Dictionary<string, SampleScore> scores,
        bool isHdr,
        CancellationToken ct
    )
    {
        // More quality than the served one would cost more bytes.
        var h264 = await SearchAsync(RenditionFamily.H264, rungs, Target, rung => scores[rung.Name].Bytes, ct);
        var chosen = Choices(RenditionFamily.H264, h264).ToList();
        var sizes = rungs.Where(rung => goal.HasAv1 && rung.ShortSide >= RenditionFamily.MinAv1Side).ToList();
        try
        {
            // Players stay with one codec, so AV1 without the top rendition would keep them from it.
            await AddAsync(RenditionFamily.Av1, sizes.Take(1), H264Bytes);
            if (chosen.Exists(each => RenditionFamily.Of(each.Rendition.Name) == RenditionFamily.Av1))
            {
                await AddAsync(RenditionFamily.Av1, sizes.Skip(1), H264Bytes);
            }

            await AddAsync(RenditionFamily.Hdr, isHdr ? sizes : [], _ => long.MaxValue);
        }
        catch (MediaFailureException failure) when (failure.Failure.IsPermanent)
        {
            // x264 has encoded the same frames, so only this build of SVT-AV1 cannot.
        }

        return chosen;

        double Target(RenditionPlan rung) => Math.Min(goal.TargetSsim, scores[rung.Name].Ssim);
        double H264Ssim(RenditionPlan rung) => Math.Min(h264[rung].Best?.Score.Ssim ?? goal.TargetSsim, scores[rung.Name].Ssim);
        long H264Bytes(RenditionPlan rung) => (h264[rung].Choice?.Score ?? scores[rung.Name]).Bytes;
        async Task AddAsync(RenditionFamily family, IEnumerable<RenditionPlan> some, Func<RenditionPlan, long> rival) =>
            chosen.AddRange(Choices(family, await SearchAsync(family, some, H264Ssim, rival, ct)));
    }

    private static IEnumerable<(RenditionPlan Rendition, double Ssim)> Choices(
        RenditionFamily family,
        OrderedDictionary<RenditionPlan, RateSearch> searches
    ) =>
        from each in searches
        let trial = each.Value.Choice
        where trial is not null
        select (family.At(each.Key, trial.Crf), trial.Score.Ssim);

    /// <summary>Searches for several rungs in step, so that they share the decoding.</summary>
    private async Task<OrderedDictionary<RenditionPlan, RateSearch>> SearchAsync(
        RenditionFamily family,
        IEnumerable<RenditionPlan> some,
        Func<RenditionPlan, double> ssim,
        Func<RenditionPlan, long> rivalBytes,
        CancellationToken ct
    )
    {
        OrderedDictionary<RenditionPlan, RateSearch> searches = [];
        foreach (var rung in some)
        {
            var existing = served.Tracks.Where(track => track.Name == rung.Name + family.Suffix).Select(samples.BytesOf);
            searches.Add(rung, new(family, ssim(rung), MaxShare * existing.Append(rivalBytes(rung)).Min()));
        }

        var open =
            from each in searches
            let crf = each.Value.Next()
            where crf is not null
            select (Search: each.Value, Rendition: family.At(each.Key, crf.GetValueOrDefault()));
        while (open.ToList() is { Count: > 0 } round)
        {
            var scores = await samples.EncodedAsync(round.ConvertAll(each => each.Rendition), ct);
            round.ForEach(each => each.Search.Add(new(each.Rendition.Encoding.Crf, scores[each.Rendition.Name])));
        }

        return searches;
    }
}
