using Lifecycle.Contracts;
using Lifecycle.Contracts.Jobs;
using Lifecycle.Contracts.Live;
using Lifecycle.Contracts.Tasks;
using Lifecycle.Contracts.Videos;
using Lifecycle.Contracts.Webhooks;
using Lifecycle.Store.Transitions;
using Lifecycle.Store.Videos;

namespace Lifecycle.Tests;

/// <summary>Compares every pair of state and trigger with the table and the database.</summary>
public sealed class StateTables(SharedStore shared) : IClassFixture<SharedStore>
{
    private readonly TestStore _store = shared.Store;

    [Fact]
    public async Task Every_pair_of_video_state_and_trigger_does_what_the_table_says()
    {
        foreach (var state in Enum.GetValues<VideoState>())
        {
            foreach (var trigger in Enum.GetValues<VideoTrigger>())
            {
                var id = Guid.CreateVersion7();
                await _store.ExecuteAsync("insert into videos (id, state) values ($1, $2)", id, VideoLifecycle.Table.NameOf(state));
                await using (var transaction = await _store.Database.BeginAsync(Ct))
                {
                    var video = await transaction.LockVideoAsync(id, Ct);
                    var outcome = await transaction.MoveAsync(video!, trigger, null, Ct);
                    await transaction.CommitAsync(Ct);
                    Assert.Equal(VideoLifecycle.Table.Next(state, trigger) is not null, outcome == TransitionOutcome.Moved);
                }

                var expected = VideoLifecycle.Table.Next(state, trigger) ?? state;
                Assert.Equal(
                    VideoLifecycle.Table.NameOf(expected),
                    await _store.ScalarAsync<string>("select state from videos where id = $1", id)
                );
                var moved = expected != state;
                Assert.Equal(moved ? 1L : 0L, await _store.ScalarAsync<long>("select count(*) from video_history where video_id = $1", id));
                var published = moved && (VideoLifecycle.IsVisible(expected) || trigger == VideoTrigger.Deleted);
                Assert.Equal(
                    published ? 1L : 0L,
                    await _store.ScalarAsync<long>(
                        "select count(*) from outbox where convert_from(body, 'UTF8') like '%' || $1::text || '%'",
                        id
                    )
                );
            }
        }
    }

    [Fact]
    public async Task History_replays_to_the_current_state()
    {
        var id = await _store.UploadedAsync();
        await _store.Get<VideoStore>().DeleteAsync(id, Ct);

        VideoState? state = null;
        long sequence = 0;
        foreach (
            var (trigger, stored, number) in await _store.QueryAsync(
                "select trigger, state, sequence from video_history where video_id = $1 order by sequence",
                row => (Enum.Parse<VideoTrigger>(row.GetString(0)), row.GetString(1), row.GetInt64(2)),
                id
            )
        )
        {
            state = state is { } from ? VideoLifecycle.Table.Next(from, trigger) : VideoLifecycle.Table.Initial(trigger);
            Assert.Equal(VideoLifecycle.Table.NameOf(state!.Value), stored);
            Assert.Equal(++sequence, number);
        }

        Assert.Equal(VideoState.Deleted, state);
    }

    [Theory]
    [InlineData("videos", "state", typeof(VideoState))]
    [InlineData("jobs", "state", typeof(JobState))]
    [InlineData("tasks", "state", typeof(TaskState))]
    [InlineData("webhook_deliveries", "state", typeof(DeliveryState))]
    [InlineData("streams", "status", typeof(StreamStatus))]
    [InlineData("live_sessions", "state", typeof(LiveSessionState))]
    public async Task The_schema_allows_exactly_the_states_of_the_table(string table, string column, Type states)
    {
        var check = await _store.ScalarAsync<string>(
            """
            select pg_get_constraintdef(oid) from pg_constraint
            where conrelid = $1::text::regclass and conname = $1::text || '_' || $2::text || '_check'
            """,
            table,
            column
        );
        var named = System
            .Text.RegularExpressions.Regex.Matches(
                check,
                "'([A-Za-z]+)'",
                System.Text.RegularExpressions.RegexOptions.None,
                TimeSpan.FromSeconds(1)
            )
            .Select(match => match.Groups[1].Value.ToUpperInvariant())
            .Order(StringComparer.Ordinal);
        Assert.Equal(Enum.GetNames(states).Select(name => name.ToUpperInvariant()).Order(StringComparer.Ordinal), named);
    }

    [Fact]
    public void Every_state_that_is_not_final_is_left_by_somebody_and_rescued()
    {
        Check(VideoLifecycle.Table, [VideoState.Aborting]); // the row of an aborted upload is deleted
        Check(JobLifecycle.Table, [JobState.Completed, JobState.Cancelled]);
        Check(TaskLifecycle.Table, []); // a finished chunk can be encoded again
        Check(DeliveryLifecycle.Table, [DeliveryState.Superseded]);
        Check(StreamLifecycle.Table, [StreamStatus.Complete, StreamStatus.Failed]);
        Check(LiveSessionLifecycle.Table, [LiveSessionState.Closed]);
        Check(ProvisionWorkflow.Table, [WorkflowState.WorkflowSucceeded, WorkflowState.WorkflowFailed]);

        static void Check<TState, TTrigger>(StateTable<TState, TTrigger> table, TState[] final)
            where TState : struct, Enum
            where TTrigger : struct, Enum
        {
            foreach (var state in Enum.GetValues<TState>())
            {
                Assert.Equal(final.Contains(state), table.AllowedIn(state).Count == 0);
                Assert.Contains(table.Transitions, transition => transition.To.Equals(state)); // reachable
            }
        }
    }
}
