namespace FaultRun.Histories;

public sealed record Violation(string Rule, string Detail);

/// <summary>Judges a history. No rule makes an exception for the time of a fault.</summary>
public static class Checker
{
    /// <summary>The bound that the API states for deleted and private videos, and for revoked access.</summary>
    public const double HiddenWithinSeconds = 60;

    private static readonly (string Name, Func<IReadOnlyList<Entry>, IEnumerable<string>> Find)[] _rules =
    [
        ("ready", NotReady),
        ("decodes", NotDecoded),
        ("edits", EditRules.WrongFrames),
        ("captions", EditRules.MissingCaptions),
        ("immutable", ChangedSegments),
        ("live-order", DisorderedLiveSegments),
        ("hidden", history => ServedTooLong(history).Concat(NotRequestedLate(history))),
        ("shared", ShareRules.NotOpened),
        ("revoked", ShareRules.NotEnded),
        ("webhooks", MissingWebhooks),
        ("bucket", LeftInBucket),
        ("finished", history => history.OfType<GaveUp>().Select(entry => $"{entry.Actor} gave up at {entry.At} s: {entry.Reason}")),
        ("coverage", Coverage.Gaps),
    ];

    public static IReadOnlyList<Violation> Check(IReadOnlyList<Entry> history) =>
        [.. _rules.SelectMany(rule => rule.Find(history), (rule, detail) => new Violation(rule.Name, detail))];

    internal static IEnumerable<string> MissingWebhooks(IReadOnlyList<Entry> history) =>
        history
            .Select<Entry, (string Subject, string Name)>(entry =>
                entry switch
                {
                    Acknowledged upload => (upload.Video, "video.uploaded"),
                    StatusSeen { Status: "ready" } seen => (seen.Subject, "video.ready"),
                    StatusSeen { Status: "LIVE" } seen => (seen.Subject, "stream.ready"),
                    StatusSeen { Status: "COMPLETE" } seen => (seen.Subject, "stream.completed"),
                    StatusSeen { Status: "FAILED" } seen => (seen.Subject, "stream.failed"),
                    Hidden hidden => (hidden.Video, hidden.How == Hiding.Private ? "video.updated" : "video.deleted"),
                    Edited { Kind: <= EditKind.Cut } edit => (edit.Video, "video.updated"),
                    _ => default,
                }
            )
            .Where(due => due != default)
            .Except(history.OfType<WebhookArrived>().Where(hook => hook.IsSigned).Select(hook => (hook.Subject, hook.Name)))
            .Select(due => $"{due.Name} of {due.Subject} did not arrive with a valid signature");

    /// <summary>Pairs each video's first hiding with the requests without a token that were sent after it.</summary>
    internal static IEnumerable<(Hidden Hidden, Fetched Fetch, double Seconds)> AfterHiding(IReadOnlyList<Entry> history) =>
        from hidden in history.OfType<Hidden>().DistinctBy(hidden => hidden.Video)
        join fetch in history.OfType<Fetched>() on hidden.Video equals fetch.Subject
        where !fetch.HasToken && fetch.SentAt > hidden.At
        select (hidden, fetch, fetch.SentAt - hidden.At);

    private static IEnumerable<Acknowledged> Promised(IReadOnlyList<Entry> history) =>
        history
            .OfType<Acknowledged>()
            .ExceptBy(history.OfType<Hidden>().Where(each => each.How == Hiding.Withdrawn).Select(each => each.Video), each => each.Video);

    private static IEnumerable<string> NotReady(IReadOnlyList<Entry> history) =>
        from upload in Promised(history)
        join seen in history.OfType<StatusSeen>() on upload.Video equals seen.Subject into all
        let statuses = all.Select(each => each.Status).ToList()
        where statuses.SkipWhile(status => status is "pending" or "processing").Distinct().ToList() is not ["ready"]
        select $"{upload.Video} ({upload.Protocol}) had the statuses [{string.Join(", ", statuses)}]";

    private static IEnumerable<string> NotDecoded(IReadOnlyList<Entry> history) =>
        from upload in Promised(history)
        let tracks = EditRules.TracksAfter(history, upload, upload.Video)
        where !EditRules.AreWhole(tracks, upload.Frames)
        select $"{upload} gave [{string.Join(", ", tracks)}]";

    private static IEnumerable<string> ChangedSegments(IReadOnlyList<Entry> history) =>
        from fetch in history.OfType<Fetched>()
        where fetch.Sha256 is not null
        group fetch.Sha256 by fetch.Path into digests
        where digests.Distinct().Skip(1).Any()
        select $"{digests.Key} had the digests {string.Join(" and ", digests.Distinct())}";

    private static IEnumerable<string> DisorderedLiveSegments(IReadOnlyList<Entry> history) =>
        from playlist in history.OfType<LiveSegmentSeen>().GroupBy(segment => segment.Playlist)
        let segments = playlist.DistinctBy(segment => (segment.Sequence, segment.Path)).OrderBy(segment => segment.Sequence).ToList()
        from pair in segments.Zip(segments.Skip(1))
        where pair.First.Sequence == pair.Second.Sequence || pair.First.DecodeTime >= pair.Second.DecodeTime
        select $"{playlist.Key}: number {pair.First.Sequence} starts at {pair.First.DecodeTime}, "
            + $"and number {pair.Second.Sequence} ({pair.Second.Path}) at {pair.Second.DecodeTime}";

    private static IEnumerable<string> ServedTooLong(IReadOnlyList<Entry> history) =>
        AfterHiding(history)
            .Where(late => late is { Seconds: > HiddenWithinSeconds, Fetch.Status: < 400 })
            .OrderByDescending(late => late.Seconds)
            .DistinctBy(late => late.Hidden)
            .Select(late => $"{late.Fetch.Path} was served at {late.Fetch.At} s, {late.Seconds:0} s after it became {late.Hidden.How}");

    private static IEnumerable<string> NotRequestedLate(IReadOnlyList<Entry> history) =>
        history
            .OfType<Hidden>()
            .Select(hidden => hidden.Video)
            .Intersect(history.OfType<Fetched>().Where(fetch => fetch is { HasToken: false, Status: 200 }).Select(fetch => fetch.Subject))
            .Except(AfterHiding(history).Where(late => late.Seconds > HiddenWithinSeconds).Select(late => late.Hidden.Video))
            .Select(video => $"{video} was not requested after the bound");

    private static IEnumerable<string> LeftInBucket(IReadOnlyList<Entry> history) =>
        history.OfType<BucketListed>().LastOrDefault(list => list.IsFinal)?.Keys.Select(key => $"{key} is left")
        ?? ["The bucket was not listed at the end"];
}
