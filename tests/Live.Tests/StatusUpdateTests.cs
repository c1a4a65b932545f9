using Lifecycle.Contracts.Live;

namespace Live.Tests;

/// <summary>PUT /streams from every status to every status.</summary>
public sealed class StatusUpdateTests(LiveFixture live) : IClassFixture<LiveFixture>
{
    private static readonly string[] _statuses = ["PROVISIONING", "READY", "LIVE", "COMPLETE", "FAILED"];

    private static readonly string[] _allowed =
    [
        "PROVISIONING READY",
        "READY LIVE",
        "LIVE COMPLETE",
        "PROVISIONING FAILED",
        "READY FAILED",
        "LIVE FAILED",
    ];

    [Fact]
    public async Task Every_pair_of_statuses_is_answered_by_the_table()
    {
        await using var tap = await live.Servers.TapAsync();
        foreach (var from in _statuses)
        {
            foreach (var to in _statuses)
            {
                var id = await live.Store.InsertAsync(Enum.Parse<StreamStatus>(from, ignoreCase: true));
                var answer = await live.Host.PutAsync(Requests.Status(id, to, "because"));
                var moves = _allowed.Contains($"{from} {to}");
                Assert.True(answer.Status == (moves || from == to ? 200 : 400), $"{from} -> {to}: {answer}");
                Assert.Equal(moves ? to : from, (await live.Store.SeenAsync(id)).Split(' ')[0]);
                if (moves)
                {
                    Assert.Equal("because", (await tap.HearsAsync(id, to))[0].Body.GetProperty("detail").GetProperty("reason").GetString());
                }
                else
                {
                    Assert.Empty(await live.Store.OutboxAsync(id));
                }
            }
        }
    }

    [Fact]
    public async Task LIVE_that_overtakes_the_workflow_is_heard_behind_READY()
    {
        var id = await live.Store.InsertAsync(StreamStatus.Ready, WorkflowState.PublishReadyNotification, due: 3600, confirmation: "ready");
        // A second READY would have the same message id, so listeners cannot tell it from a repeated delivery.
        await live.Store.ExecuteAsync(
            """
            create table emitted (message_id uuid);
            create function emit() returns trigger language plpgsql security definer
            as 'begin insert into emitted values (new.message_id); return new; end';
            create trigger emit after insert on outbox for each row execute function emit()
            """
        );
        await using var tap = await live.Servers.TapAsync();
        Assert.Equal(200, (await live.Host.PutAsync(Requests.Status(id, "LIVE"))).Status);
        Assert.Equal(["READY", "LIVE"], (await tap.HearsAsync(id, "READY", "LIVE")).Select(heard => heard.Name));

        // When the workflow continues, READY has already been published.
        await live.Store.ExecuteAsync("update streams set workflow_due = now() where id = $1", id);
        await live.Store.UntilAsync(id, "LIVE WorkflowSucceeded");
        Assert.Equal(200, (await live.Host.PutAsync(Requests.Status(id, "COMPLETE"))).Status);
        var ready = (await tap.HearsAsync(id, "READY", "LIVE", "COMPLETE"))[0];
        Assert.Equal(1, await live.Store.ScalarAsync<long>("select count(*) from emitted where message_id = $1::uuid", ready.MessageId));
    }

    [Fact]
    public async Task READY_comes_no_more_once_a_failure_is_confirmed()
    {
        var id = await live.Store.InsertAsync(StreamStatus.Provisioning, WorkflowState.HandleProvisionFailure);
        Assert.Equal(400, (await live.Host.PutAsync(Requests.Status(id, "READY"))).Status);
    }

    [Theory]
    [InlineData("reserved", false, "closed")]
    [InlineData("encoding", false, "closed")]
    [InlineData("encoding", true, "recording")]
    [InlineData("recording", true, "recording")]
    public async Task The_end_of_a_stream_ends_its_session_and_the_encoder_s_lease_but_a_complete_one_s_encoder_comes_to_its_end(
        string state,
        bool recorded,
        string expected
    )
    {
        foreach (var end in (string[])["COMPLETE", "FAILED"])
        {
            var id = await live.Store.InsertAsync(StreamStatus.Live);
            await live.Store.ExecuteAsync(
                """
                insert into live_sessions (stream_id, state, slots, lease_token, lease_until)
                values ($1, $2, 1, 7, now() + interval '5 seconds')
                """,
                id,
                state
            );
            if (recorded)
            {
                await live.Store.ExecuteAsync(
                    "insert into live_recordings (stream_id, sequence, generation, object_key, bytes) values ($1, 0, 1, 'k', 1)",
                    id
                );
            }

            Assert.Equal(200, (await live.Host.PutAsync(Requests.Status(id, end))).Status);
            Assert.Equal(
                end == "COMPLETE" && state == "encoding" ? (state, false) : (expected, state != "recording"),
                (
                    await live.Store.QueryAsync(
                        "select state, lease_token is null from live_sessions where stream_id = $1",
                        row => (row.GetString(0), row.GetBoolean(1)),
                        id
                    )
                ).Single()
            );
        }
    }
}
