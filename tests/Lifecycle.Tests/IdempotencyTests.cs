using Lifecycle.Contracts;
using Lifecycle.Store.Uploads;

namespace Lifecycle.Tests;

/// <summary>A key creates one video, however the requests with this key end.</summary>
public sealed class IdempotencyTests(SharedStore shared) : IClassFixture<SharedStore>
{
    private const string Scope = "anonymous POST /upload";

    private readonly string _key = $"{Guid.NewGuid()}";
    private readonly TestStore _store = shared.Store;

    private IdempotencyStore Keys => _store.Get<IdempotencyStore>();

    private UploadStore Uploads => _store.Get<UploadStore>();

    [Fact]
    public async Task A_key_stays_with_a_video_whose_commit_was_made_but_not_answered()
    {
        var (video, token) = await BeginAsync();
        await SendAsync(video, token);
        await Keys.ReleaseAsync(Scope, _key, video, Ct);
        Assert.Equal((KeyOutcome.InFlight, video), await TakeAsync());
        await Uploads.VerifiedAsync(video, Ct);
        await Keys.ReleaseAsync(Scope, _key, video, Ct);
        Assert.Equal((KeyOutcome.Answered, video), await TakeAsync());
    }

    [Fact]
    public async Task A_failure_frees_the_key_before_and_after_the_upload_s_row_is_gone()
    {
        var (video, token) = await BeginAsync();
        await Keys.ReleaseAsync(Scope, _key, video, Ct);
        var (second, _) = await BeginAsync();
        await Uploads.AbandonAsync(video, token, Ct);
        await Uploads.DeleteRowAsync(video, Ct);
        await Keys.ReleaseAsync(Scope, _key, video, Ct); // the key belongs to another upload now
        Assert.Equal((KeyOutcome.InFlight, second), await TakeAsync());
        await Keys.ReleaseAsync(Scope, _key, second, Ct);
        Assert.Equal(KeyOutcome.Claimed, (await TakeAsync()).Outcome);
    }

    [Fact]
    public async Task An_upload_that_stalled_until_its_key_was_taken_over_makes_no_video_and_is_reaped()
    {
        var (stalled, token) = await BeginAsync();
        await LapseAsync();
        var (second, secondToken) = await BeginAsync();
        Assert.False(await Uploads.RenewAsync(stalled, token, Ct));
        Assert.False(await Keys.RenewAsync(Scope, _key, stalled, Ct));
        Assert.Equal(TransitionOutcome.Missing, await Uploads.BytesSentAsync(stalled, token, 10, new(new byte[32]), Ct));
        Assert.Single(await Uploads.TakeOverExpiredAsync(100, Ct), upload => upload.VideoId == stalled);
        await SendAsync(second, secondToken);
        await Uploads.VerifiedAsync(second, Ct);
        Assert.Equal((KeyOutcome.Answered, second), await TakeAsync());
    }

    [Fact]
    public async Task An_upload_whose_key_was_taken_over_before_its_row_was_there_finds_out()
    {
        var stalled = Guid.CreateVersion7();
        await Keys.ClaimAsync(Scope, _key, stalled, Ct);
        await LapseAsync();
        await BeginAsync();
        await Uploads.BeginAsync(stalled, null, null, "a.mp4", isPartial: false, use: null, Ct);
        Assert.False(await Keys.RenewAsync(Scope, _key, stalled, Ct));
    }

    [Fact]
    public async Task A_key_whose_bytes_are_all_sent_is_not_taken_over()
    {
        var (video, token) = await BeginAsync();
        await SendAsync(video, token);
        await LapseAsync();
        Assert.Equal((KeyOutcome.InFlight, video), await TakeAsync());
        await Uploads.VerifiedAsync(video, Ct);
        Assert.Equal((KeyOutcome.Answered, video), await TakeAsync());
    }

    /// <summary>Both operations lock the key and the video. They must do so in the same order, or they would deadlock.</summary>
    [Fact]
    public async Task Requests_that_take_over_and_release_at_once_leave_one_holder()
    {
        for (var round = 0; round < 20; round++)
        {
            var (video, _) = await BeginAsync();
            await LapseAsync();
            var takers = Enumerable.Range(0, 4).Select(_ => Keys.ClaimAsync(Scope, _key, Guid.CreateVersion7(), Ct)).ToList();
            await Task.WhenAll([.. takers, Keys.ReleaseAsync(Scope, _key, video, Ct)]);
            List<KeyResult> held = [];
            foreach (var taker in takers)
            {
                held.Add(await taker);
            }

            var holder = Assert.Single(held, result => result.Outcome == KeyOutcome.Claimed);
            Assert.All(held, result => Assert.Equal(holder.VideoId, result.VideoId));
            await Keys.ReleaseAsync(Scope, _key, holder.VideoId, Ct);
        }
    }

    private async Task<(Guid Video, long Token)> BeginAsync()
    {
        var (outcome, video) = await TakeAsync();
        Assert.Equal(KeyOutcome.Claimed, outcome);
        return (video, await Uploads.BeginAsync(video, null, null, "a.mp4", isPartial: false, use: null, Ct));
    }

    private async Task<(KeyOutcome Outcome, Guid Video)> TakeAsync()
    {
        var result = await Keys.ClaimAsync(Scope, _key, Guid.CreateVersion7(), Ct);
        return (result.Outcome, result.VideoId);
    }

    private async Task SendAsync(Guid video, long token) =>
        Assert.Equal(TransitionOutcome.Moved, await Uploads.BytesSentAsync(video, token, 10, new(new byte[32]), Ct));

    /// <summary>Expires the key's lease, as if its request had stopped renewing it.</summary>
    private async Task LapseAsync() =>
        await _store.QueryAsync(
            "update idempotency_keys set lease_until = now() - interval '1 second' where key = $1 returning 1",
            row => row.GetInt32(0),
            _key
        );
}
