namespace FaultRun.Histories;

/// <summary>Counts what happened, because a platform that does nothing breaks no other rule.</summary>
public static class Coverage
{
    public static string Describe(IReadOnlyList<Entry> history)
    {
        var served = Checker.AfterHiding(history).Where(late => late.Fetch.Status < 400).Select(late => late.Seconds);
        var opened = ShareRules.SinceRevocation(history).Where(late => late.Use.Status < 400).Select(late => late.Seconds);
        return string.Concat(Count(history).Select(figure => $"{figure.Count, 7} {figure.Name}\n"))
            + $"{served.DefaultIfEmpty().Max(), 7:0} s was the longest that a hidden video was still served\n"
            + $"{opened.Append(0).Max(), 7:0} s was the longest that revoked access still worked";
    }

    internal static IEnumerable<string> Gaps(IReadOnlyList<Entry> history) =>
        Count(history).Where(figure => figure.Count < figure.Min).Select(figure => $"{figure.Count} {figure.Name}; {figure.Min} needed");

    private static IEnumerable<(string Name, int Count, int Min)> Count(IReadOnlyList<Entry> history)
    {
        foreach (var kind in Enum.GetValues<FaultKind>())
        {
            yield return ($"faults of the kind {kind}", history.OfType<FaultApplied>().Count(fault => fault.Kind == kind), 1);
        }

        var during = history.SkipWhile(entry => entry is not FaultApplied).Reverse().SkipWhile(entry => entry is not FaultEnded).ToList();
        var decoded = history.OfType<Decoded>().Select(track => track.Video).ToHashSet();
        foreach (var protocol in Enum.GetValues<Protocol>())
        {
            var videos = during.OfType<Acknowledged>().Count(upload => upload.Protocol == protocol && decoded.Contains(upload.Video));
            yield return ($"decoded videos that arrived by {protocol} during the faults", videos, 1);
        }

        foreach (var kind in Enum.GetValues<EditKind>())
        {
            // An archive waits for idle time, which can come only after the faults.
            yield return (
                $"edits of the kind {kind} during the faults",
                during.OfType<Edited>().Count(edit => edit.Kind == kind),
                kind == EditKind.Unarchive ? 0 : 1
            );
        }

        yield return ("caption tracks during the faults", during.OfType<Captioned>().Count(), 2);
        var revoked = during.OfType<AccessRevoked>().Select(each => each.Share).ToHashSet();
        foreach (var kind in Enum.GetValues<ShareKind>())
        {
            var shares = history.OfType<AccessGiven>().Count(given => given.Kind == kind && revoked.Contains(given.Share));
            yield return ($"revocations of a {kind} during the faults", shares, 1);
        }

        var refused = Checker.AfterHiding(history).Where(late => late is { Seconds: > Checker.HiddenWithinSeconds, Fetch.Status: 404 });
        foreach (var how in new[] { Hiding.Private, Hiding.Deleted })
        {
            yield return ($"refusals of {how} videos after the bound", refused.Count(late => late.Hidden.How == how), 10);
        }

        var segments = during.OfType<Fetched>().Where(fetch => fetch.Sha256 is not null).CountBy(fetch => fetch.Path);
        yield return ("repeated reads of segments during the faults", segments.Sum(reads => reads.Value - 1), 50);
        yield return ("live segments during the faults", during.OfType<LiveSegmentSeen>().Count(), 10);
        yield return ("requests that failed temporarily", history.OfType<Retried>().Count(retry => retry.Reason != "409"), 1);
        yield return ("webhook deliveries", history.OfType<WebhookArrived>().Count(), 1);
        var stored = history.OfType<BucketListed>().Where(list => !list.IsFinal).Sum(list => list.Keys.Count);
        yield return ("objects before the last deletions", stored, 1);
    }
}
