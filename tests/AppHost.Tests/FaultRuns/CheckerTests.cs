using FaultRun.Faults;
using FaultRun.Histories;

namespace AppHost.Tests.FaultRuns;

/// <summary>Each case changes one thing in a correct history, and must break exactly the rule that its name begins with.</summary>
public sealed class CheckerTests
{
    private static readonly Entry[] _correct =
    [
        .. Enum.GetValues<FaultKind>().Select(kind => new FaultApplied(kind, "target")),
        .. Enum.GetValues<Protocol>().SelectMany(Video),
        .. Enumerable.Repeat(Read("Tus", 1, 200), 51),
        .. Enumerable.Range(0, 10).Select(number => new LiveSegmentSeen("live", number, $"live-{number}", number * 100)),
        .. Hide("Form", Hiding.Private, "video.updated"),
        .. Hide("Parts", Hiding.Deleted, "video.deleted"),
        Read("Form", 100, 200) with
        {
            HasToken = true,
        },
        new Acknowledged("early", Protocol.Form, 70),
        new WebhookArrived("early", "video.uploaded", true),
        .. Hide("early", Hiding.Withdrawn, "video.deleted"),
        new Captioned("Parts", "Hello"),
        .. Edit(EditKind.Replace, 10, "10 11 12 13", "WEBVTT\nHello"),
        new Captioned("Parts", "Hallo"),
        .. Edit(EditKind.Trim, 11, "11 12", "WEBVTT\nHello\nWEBVTT\nHallo"),
        new Edited("Recording", EditKind.Cut, 10, 3, CutAt: 11, Cut: 2),
        .. Played("Recording", "10 13 14"),
        new WebhookArrived("Recording", "video.updated", true),
        .. Enum.GetValues<EditKind>().Where(kind => kind > EditKind.Cut).SelectMany(Kept),
        .. Enum.GetValues<ShareKind>().SelectMany(Share),
        new Retried("GET /", "503"),
        new FaultEnded(FaultKind.Kill, "target"),
        new BucketListed(false, ["source"]),
        new BucketListed(true, []),
    ];

    private static readonly Dictionary<string, Entry[]> _broken = new()
    {
        ["ready: stuck"] = Without(entry => entry is StatusSeen { Subject: "Tus", Status: "ready" }),
        ["ready: failed first"] = [new StatusSeen("Tus", "failed"), .. _correct],
        ["ready: went back"] = [.. _correct, new StatusSeen("Tus", "processing")],
        ["decodes: a frame is missing"] = [.. _correct, new Decoded("Tus", false, 69, "")],
        ["decodes: with errors"] = [.. _correct, new Decoded("Tus", false, 70, "invalid NAL unit size")],
        ["decodes: empty recording"] = [.. _correct, new Decoded("Broadcast", false, 0, "")],
        ["decodes: no audio"] = Without(entry => entry is Decoded { Video: "Tus", IsAudio: true }),
        ["edits: never played"] = Without(entry => entry is Decoded { Numbers: "10 11 12 13" }),
        ["edits: the version before returns"] = [.. _correct, new Decoded("Parts", false, 4, "", "10 11 12 13")],
        ["edits: cut a frame late"] = [.. _correct, new Decoded("Parts", false, 2, "", "12 13")],
        ["edits: frames out of order"] = [.. _correct, new Decoded("Parts", false, 2, "", "12 11")],
        ["edits: damaged audio"] = [.. _correct, new Decoded("Parts", true, 9, "invalid band type")],
        ["edits: a cut frame is shown"] = [.. _correct, new Decoded("Recording", false, 3, "", "10 12 14")],
        ["edits: a handover loses a frame"] = [.. _correct, new Decoded("Handover", false, 1, "", "20")],
        ["coverage: no archive"] = Without(entry => entry is Edited { Kind: EditKind.Archive }),
        ["captions: never loaded"] = Without(entry => entry is CaptionsLoaded),
        ["captions: a track is lost later"] = [.. _correct, new CaptionsLoaded("Parts", "WEBVTT\nHallo")],
        ["shared: refused"] = [new AccessUsed("Grant", "/open", 1, 404), .. _correct],
        ["shared: nothing was played"] = Without(entry => entry is AccessUsed { Share: "Link", Path: "/segment/1", SentAt: 1 }),
        ["revoked: a token still plays"] = [.. _correct, new AccessUsed("Grant", "/segment/1", 70.1, 200)],
        ["revoked: a link still opens"] = [.. _correct, new AccessUsed("Link", "/open", 70.1, 200)],
        ["revoked: the run ended too soon"] = Without(entry => entry is AccessUsed { Path: "/segment/1", Status: 404 }),
        ["immutable: other bytes"] = [.. _correct, Read("Tus", 2, 200) with { Sha256 = "other" }],
        ["live-order: time goes back"] = [.. _correct, new LiveSegmentSeen("live", 10, "live-10", 500)],
        ["live-order: a number is reused"] = [.. _correct, new LiveSegmentSeen("live", 9, "other", 1000)],
        ["hidden: private"] = [.. _correct, Read("Form", 70.1, 200)],
        ["hidden: deleted"] = [.. _correct, Read("Parts", 70.1, 200)],
        ["hidden: the run ended too soon"] = Without(entry => entry is Fetched { Subject: "early", Status: 404 }),
        ["webhooks: none for edits"] = Without(entry => entry is WebhookArrived { Subject: "Parts", Name: "video.updated" }),
        ["webhooks: lost"] = Without(entry => entry is WebhookArrived { Subject: "Tus", Name: "video.ready" }),
        ["webhooks: unsigned"] = [.. _correct, new StatusSeen("show", "COMPLETE"), new WebhookArrived("show", "stream.completed", false)],
        ["bucket: an object is left"] = [.. _correct, new BucketListed(true, ["source"])],
        ["bucket: the run was cut short"] = _correct[..^1],
        ["finished: a client gave up"] = [.. _correct, new GaveUp("uploader", "404")],
        ["coverage: no drain"] = Without(entry => entry is FaultApplied { Kind: FaultKind.DrainNode }),
        ["coverage: no tus"] = Without(entry => entry is Acknowledged { Protocol: Protocol.Tus }),
        ["coverage: no private video was requested"] = Without(entry => entry is Fetched { Subject: "Form" }),
        ["coverage: no trim"] = Without(entry => entry is Edited { Kind: EditKind.Trim } or Decoded { Numbers: "11 12" }),
        ["coverage: no captions"] = Without(entry => entry is Captioned),
        ["coverage: no link"] = Without(entry => entry is AccessGiven { Kind: ShareKind.Link }),
        ["coverage: the listing sees nothing"] = Without(entry => entry is BucketListed { IsFinal: false }),
        ["coverage: clients ran after the faults"] = [.. _correct.OrderBy(entry => entry is not (FaultApplied or FaultEnded))],
        ["coverage: nothing happened"] = [new BucketListed(true, [])],
    };

    public static TheoryData<string> Cases => [.. _broken.Keys];

    [Fact]
    public void A_correct_history_passes() => Assert.Empty(Checker.Check(_correct));

    [Theory]
    [MemberData(nameof(Cases))]
    public void A_wrong_history_breaks_its_rule(string name) =>
        Assert.Equal([name.Split(':')[0]], Checker.Check(_broken[name]).Select(violation => violation.Rule).Distinct());

    [Fact]
    public void A_history_is_read_as_it_was_written()
    {
        var path = Path.GetTempFileName();
        using History history = new(path);
        Array.ForEach(_broken["finished: a client gave up"], history.Add);
        var read = History.Read(path);
        File.Delete(path);

        Assert.Equal(history.Snapshot().Where(entry => entry is not BucketListed), read.Where(entry => entry is not BucketListed));
        Assert.Equal(["source"], read.OfType<BucketListed>().SelectMany(list => list.Keys));
    }

    [Fact]
    public void A_seed_decides_its_faults_and_has_every_kind() => Assert.All(Enumerable.Range(1, 20), seed =>
        {
            Assert.Equal(Schedule.Of(seed), Schedule.Of(seed));
            Assert.NotEqual(Schedule.Of(seed), Schedule.Of(seed + 1));
            Assert.Equal(Enum.GetValues<FaultKind>(), Schedule.Of(seed).Select(fault => fault.Kind).Distinct().Order());
        });

    private static Entry[] Without(Func<Entry, bool> isLeftOut) => [.. _correct.Where(entry => !isLeftOut(entry))];

    private static Fetched Read(string video, double sentAt, int status) =>
        new(video, $"{video}/segment", false, sentAt, status, status == 200 ? "digest" : null);

    private static Entry[] Video(Protocol protocol) =>
        [
            new Acknowledged($"{protocol}", protocol, protocol == Protocol.Broadcast ? null : 70),
            new StatusSeen($"{protocol}", "processing"),
            new StatusSeen($"{protocol}", "ready"),
            new Decoded($"{protocol}", false, 70, ""),
            new Decoded($"{protocol}", true, 329, ""),
            new WebhookArrived($"{protocol}", "video.uploaded", true),
            new WebhookArrived($"{protocol}", "video.ready", true),
        ];

    private static Entry[] Edit(EditKind kind, int first, string numbers, string captions) =>
        [
            new Edited("Parts", kind, first, numbers.Split(' ').Length),
            new CaptionsLoaded("Parts", captions),
            .. Played("Parts", numbers),
            new WebhookArrived("Parts", "video.updated", true),
        ];

    private static Entry[] Kept(EditKind kind) => [new Edited($"{kind}", kind, 20, 2), .. Played($"{kind}", "20 21")];

    private static Entry[] Played(string video, string numbers) =>
        [new Decoded(video, false, numbers.Split(' ').Length, "", numbers), new Decoded(video, true, 9, "")];

    private static Entry[] Share(ShareKind kind) =>
        [
            new AccessGiven($"{kind}", kind),
            new AccessUsed($"{kind}", "/open", 1, 200),
            new AccessUsed($"{kind}", "/segment/1", 1, 200),
            new AccessRevoked($"{kind}") { At = 10 },
            new AccessUsed($"{kind}", "/segment/1", 70, 200),
            new AccessUsed($"{kind}", "/open", 71, 404),
            new AccessUsed($"{kind}", "/segment/1", 71, 404),
        ];

    private static Entry[] Hide(string video, Hiding how, string webhook) =>
        [
            new Hidden(video, how) { At = 10 },
            new WebhookArrived(video, webhook, true),
            Read(video, 70, 200),
            .. Enumerable.Repeat(Read(video, 71, 404), 10),
        ];
}
