using System.Text.Json;
using Npgsql;
using Storage.Metadata.Chunks;
using Storage.Protocol;
using Storage.Protocol.Chunks;
using VideoPlatform.Data;

namespace Storage.Tests.Metadata;

/// <summary>Tests who holds a chunk, what its acceptors choose, and that a refused commit changes nothing.</summary>
public sealed class CommitTests(Servers servers)
{
    private static readonly byte[] _bytes = [1, 2, 3];
    private static readonly byte[] _others = [3, 2, 1];

    [Fact]
    public async Task A_chunk_on_all_its_nodes_is_committed_and_its_consensus_is_shown()
    {
        await using var host = await MetadataHost.StartAsync(servers, Ct);
        var nodes = await host.AddNodesAsync(3);
        var video = await host.CreateVideoAsync();
        var chunk = ChunkNames.Chunk(Guid.Parse(video), 0);
        RouteTests.AssertError(await host.GetAsync($"/consensus/{chunk}"), 404, "Consensus state not found");
        await host.StoreAsync(video, _bytes, nodes);

        var state = await host.GetAsync($"/consensus/{chunk}");
        Assert.Equal(
            ["chunk_id", "promised_ballot", "accepted_ballot", "accepted_value", "phase"],
            state.Body.EnumerateObject().Select(field => field.Name)
        );
        Assert.Equal(
            (chunk, 1, 1, "committed"),
            (
                state["chunk_id"].GetString(),
                state["promised_ballot"].GetInt64(),
                state["accepted_ballot"].GetInt64(),
                state["phase"].GetString()
            )
        );
        Assert.Equal(
            nodes.Select(node => node.Url).Order(),
            JsonSerializer.Deserialize<string[]>(state["accepted_value"].GetString()!)!.Order()
        );
        Assert.Equal($$"""{"chunk_id":"{{chunk}}","fragments":[]}""", (await host.GetAsync($"/chunk/{chunk}/fragments")).Body.GetRawText());
        Assert.Equal("""{"chunk_id":"unknown","fragments":[]}""", (await host.GetAsync("/chunk/unknown/fragments")).Body.GetRawText());

        var again = await host.PostAsync($"/chunk/{chunk}/commit", MetadataHost.Commit(video, _bytes, nodes.Select(node => node.Url)));
        Assert.Equal(
            (200, true, $"Chunk {chunk} committed to 3 nodes"),
            (again.Status, again["success"].GetBoolean(), again["message"].GetString())
        );
    }

    [Fact]
    public async Task A_commit_that_waits_for_its_videos_lock_delays_no_other_video()
    {
        await using var host = await MetadataHost.StartAsync(servers, Ct);
        var nodes = await host.AddNodesAsync(3);
        var (locked, other) = (await host.CreateVideoAsync(), await host.CreateVideoAsync());
        await using var connection = await host.Source.OpenConnectionAsync(Ct);
        await connection.ExecuteAsync("begin; set local idle_in_transaction_session_timeout = 0", [], Ct);
        await connection.ExecuteAsync("select from videos where id = $1 for no key update", [locked], Ct);
        var waiting = host.StoreAsync(locked, _bytes, nodes);
        const string Waits = "select count(*) from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'";
        await Poll.UntilAsync(() => host.Source.ScalarAsync<long>(Waits, [], Ct), count => count > 0, TimeSpan.FromSeconds(30), "the wait");

        await host.StoreAsync(other, _bytes, nodes);

        Assert.False(waiting.IsCompleted);
        await connection.ExecuteAsync("commit", [], Ct);
        await waiting;
    }

    [Fact]
    public async Task Two_of_three_are_enough_and_one_changes_nothing()
    {
        await using var host = await MetadataHost.StartAsync(servers, Ct);
        var nodes = await host.AddNodesAsync(3);
        var video = await host.CreateVideoAsync();
        var chunk = ChunkNames.Chunk(Guid.Parse(video), 0);
        var body = MetadataHost.Commit(video, _bytes, nodes.Select(node => node.Url));
        nodes[0].Chunks[chunk] = _bytes;
        nodes[1].Chunks[chunk] = _others; // stored, but with another checksum

        var before = await host.DumpAsync();
        var refused = await host.PostAsync($"/chunk/{chunk}/commit", body);
        Assert.Equal((200, false, 0), (refused.Status, refused["success"].GetBoolean(), refused["committed_nodes"].GetArrayLength()));
        Assert.Contains(chunk, refused["message"].GetString(), StringComparison.Ordinal);
        Assert.Equal(before, await host.DumpAsync());

        nodes[2].Chunks[chunk] = _bytes;
        var committed = await host.CommitAsync(chunk, body);
        Assert.True(committed["success"].GetBoolean());
        Assert.Equal([nodes[0].Url, nodes[2].Url], committed["committed_nodes"].EnumerateArray().Select(url => url.GetString()));
    }

    [Fact]
    public async Task Other_content_of_a_committed_chunk_is_a_conflict_and_changes_nothing()
    {
        await using var host = await MetadataHost.StartAsync(servers, Ct);
        var nodes = await host.AddNodesAsync(6);
        var video = await host.CreateVideoAsync();
        var chunk = await host.StoreAsync(video, _bytes, nodes[..3]);
        foreach (var node in nodes[3..])
        {
            node.Chunks[chunk] = _others;
        }

        var before = await host.DumpAsync();
        var lost = await host.PostAsync($"/chunk/{chunk}/commit", MetadataHost.Commit(video, _others, nodes[3..].Select(node => node.Url)));
        Assert.Equal((409, false, 0), (lost.Status, lost["success"].GetBoolean(), lost["committed_nodes"].GetArrayLength()));
        Assert.Equal(lost["message"].GetString(), lost["detail"].GetString());
        Assert.Equal(before, await host.DumpAsync());

        var told = await new MetadataClient(host.Http).CommitAsync(
            chunk,
            new([.. nodes[3..].Select(node => node.Url)], Checksum.HexOf(_others), _others.Length, Guid.Parse(video), 0),
            Ct
        );
        Assert.True(told is { Success: false, Conflict: true });
        Assert.Equal($"Consensus conflict: chunk {chunk} is already committed with other content. Use a new chunk id.", told.Message);
    }

    [Fact]
    public async Task Of_rivals_with_other_content_on_overlapping_nodes_one_wins_on_all_replicas()
    {
        await using var first = await MetadataHost.StartAsync(servers, Ct);
        await using var second = await MetadataHost.StartAsync(first.Database, Ct);
        var nodes = await first.AddNodesAsync(5);
        var video = await first.CreateVideoAsync();
        for (var sequence = 0; sequence < 20; sequence++)
        {
            var chunk = ChunkNames.Chunk(Guid.Parse(video), sequence);
            foreach (var (node, i) in nodes.Select((node, i) => (node, i)))
            {
                node.Chunks[chunk] = i < 3 ? _bytes : _others; // the third node is named by both, and holds the first content
            }

            var answers = await Task.WhenAll(
                first.CommitAsync(chunk, MetadataHost.Commit(video, _bytes, nodes[..3].Select(node => node.Url), sequence)),
                second.CommitAsync(chunk, MetadataHost.Commit(video, _others, nodes[2..].Select(node => node.Url), sequence))
            );
            Assert.Equal([200, 409], answers.Select(answer => answer.Status).Order());
            var winner = answers[0].Status == 200 ? _bytes : _others;
            foreach (var host in (MetadataHost[])[first, second])
            {
                var entry = (await host.GetAsync($"/manifest/{video}"))["chunks"]
                    .EnumerateArray()
                    .Single(entry => entry.GetProperty("chunk_id").GetString() == chunk);
                Assert.Equal(Checksum.InJson(Checksum.HexOf(winner)), entry.GetProperty("checksum").GetString());
            }
        }
    }

    [Fact]
    public async Task The_same_commit_many_times_at_once_is_one_commit()
    {
        await using var host = await MetadataHost.StartAsync(servers, Ct);
        var nodes = await host.AddNodesAsync(3);
        var video = await host.CreateVideoAsync();
        var chunk = ChunkNames.Chunk(Guid.Parse(video), 0);
        foreach (var node in nodes)
        {
            node.Chunks[chunk] = _bytes;
        }

        var answers = await Task.WhenAll(
            Enumerable
                .Range(0, 8)
                .Select(_ => host.PostAsync($"/chunk/{chunk}/commit", MetadataHost.Commit(video, _bytes, nodes.Select(node => node.Url))))
        );
        Assert.All(answers, answer => Assert.True(answer.Status == 200 && answer["success"].GetBoolean(), answer.ToString()));
        Assert.Equal([1L], await host.QueryAsync("select count(*) from chunk_placements", row => row.GetInt64(0)));
    }

    /// <summary>A large batch is two concurrent statements, and both have each of the chunks.</summary>
    [Fact]
    public async Task Of_rivals_in_both_halves_of_a_batch_one_fixes_the_acceptors_and_one_is_recorded()
    {
        await using var host = await MetadataHost.StartAsync(servers, Ct);
        var video = await host.CreateVideoAsync();
        var store = host.Get<DecisionStore>();

        var known = await TogetherAsync(host, 64, i => store.KnownAsync($"c{i % 3}", video, [$"acceptor-{i}"], Ct));
        var records = await TogetherAsync(host, 64, i => store.RecordAsync(RivalDecision(video, i), i + 1, Ct));

        var firsts = known.Index().Where(one => one.Item.IsMine).Select(one => one.Index).OrderBy(i => i % 3).ToList();
        var stored = await host.QueryAsync("select sequence from chunk_decisions order by chunk_id", row => row.GetInt32(0));
        Assert.Equal([0, 1, 2], firsts.Select(i => i % 3));
        Assert.Equal(Enumerable.Range(0, 64).Select(i => $"acceptor-{firsts[i % 3]}"), known.Select(one => one.Acceptors![0]));
        Assert.Equal(Enumerable.Range(0, 64).Select(i => stored[i % 3]), records.Select(record => record.Recorded.Sequence));
    }

    [Fact]
    public async Task Of_rivals_in_one_statement_one_fixes_the_acceptors_and_one_is_recorded()
    {
        await using var host = await MetadataHost.StartAsync(servers, Ct);
        var video = await host.CreateVideoAsync();
        var store = host.Get<DecisionStore>();

        var known = await TogetherAsync(host, 12, i => store.KnownAsync($"c{i % 3}", video, [$"acceptor-{i}"], Ct));
        var records = await TogetherAsync(host, 12, i => store.RecordAsync(RivalDecision(video, i), i + 1, Ct));

        Assert.Equal(
            Enumerable.Range(0, 12).Select(i => (i < 3, $"acceptor-{i % 3}")),
            known.Select(one => (one.IsMine, one.Acceptors![0]))
        );
        Assert.Equal(Enumerable.Range(0, 12).Select(i => i % 3), records.Select(record => record.Recorded.Sequence));
        Assert.Equal([1L, 2L, 3L], await host.QueryAsync("select ballot from chunk_decisions order by chunk_id", row => row.GetInt64(0)));
    }

    /// <summary>Postgres sends a statement's rows although its transaction then fails.</summary>
    [Theory]
    [InlineData("chunk_groups")]
    [InlineData("chunk_decisions")]
    public async Task A_statement_whose_transaction_fails_at_its_end_gives_no_answer(string table)
    {
        await using var host = await MetadataHost.StartAsync(servers, Ct);
        var nodes = await host.AddNodesAsync(3);
        var video = await host.CreateVideoAsync();
        var chunk = ChunkNames.Chunk(Guid.Parse(video), 0);
        Array.ForEach(nodes, node => node.Chunks[chunk] = _bytes);
        await host.ExecuteAsync(
            $"""
            create function refuse() returns trigger language plpgsql as $$ begin raise exception 'refused'; end $$;
            create constraint trigger refuse after insert on {table} initially deferred for each row execute function refuse();
            """
        );

        var answer = await host.PostAsync($"/chunk/{chunk}/commit", MetadataHost.Commit(video, _bytes, nodes.Select(node => node.Url)));

        Assert.Equal(500, answer.Status);
        RouteTests.AssertError(await host.GetAsync($"/chunk/{chunk}"), 404, "Chunk not found");
    }

    [Theory]
    [InlineData("object_id", "a", 0, false)]
    [InlineData("object_id", "a", 64, true)]
    [InlineData("object_id", "a", 65, false)]
    [InlineData("object_id", "a.", 1, false)]
    [InlineData("sha256_hex", "a", 63, false)]
    [InlineData("sha256_hex", "a", 64, true)]
    [InlineData("sha256_hex", "a", 65, false)]
    [InlineData("sha256_hex", "A", 64, false)]
    public async Task The_database_checks_ids_and_checksums_itself(string domain, string text, int times, bool isValid)
    {
        await using var source = NpgsqlDataSource.Create(await MetadataHost.CreateDatabaseAsync(servers, Ct));

        var refusal = await Record.ExceptionAsync(() => source.ExecuteAsync($"select repeat($1, $2)::{domain}", [text, times], Ct));

        Assert.Equal(isValid ? null : PostgresErrorCodes.CheckViolation, ((PostgresException?)refusal)?.SqlState);
    }

    [Fact]
    public async Task Without_a_majority_of_acceptors_nothing_is_decided_and_the_commit_may_be_repeated()
    {
        await using var host = await MetadataHost.StartAsync(servers, Ct);
        var nodes = await host.AddNodesAsync(3);
        var holders = await host.AddNodesAsync(2, isNative: false, prefix: "foreign");
        var video = await host.CreateVideoAsync();
        var chunk = ChunkNames.Chunk(Guid.Parse(video), 0);
        await Poll.UntilAsync(
            async () => (await host.QueryAsync("select count(*) from nodes where is_native is not null", row => row.GetInt64(0)))[0],
            count => count == 5,
            TimeSpan.FromSeconds(10),
            "all nodes asked"
        );
        foreach (var node in holders)
        {
            node.Chunks[chunk] = _bytes;
        }

        nodes[0].RefusesConsensus = nodes[1].RefusesConsensus = true;
        var body = MetadataHost.Commit(video, _bytes, holders.Select(node => node.Url));
        var undecided = await host.PostAsync($"/chunk/{chunk}/commit", body);
        Assert.Equal(503, undecided.Status);
        Assert.NotNull(undecided.Headers.RetryAfter);
        Assert.NotEmpty(undecided["detail"].GetString()!);
        Assert.Empty(await host.QueryAsync("select 1 from chunk_decisions", row => row.GetInt32(0)));
        Assert.Contains((await host.GetAsync($"/consensus/{chunk}"))["phase"].GetString(), (string[])["prepare", "accept"]);

        nodes[0].RefusesConsensus = false; // one may stay unavailable
        var committed = await host.CommitAsync(chunk, body);
        Assert.True(committed["success"].GetBoolean());
    }

    [Fact]
    public async Task Nodes_that_speak_only_the_documented_api_hold_chunks_and_the_database_decides()
    {
        await using var host = await MetadataHost.StartAsync(servers, Ct);
        var nodes = await host.AddNodesAsync(3, isNative: false);
        var video = await host.CreateVideoAsync();
        var chunk = await host.StoreAsync(video, _bytes, nodes);
        Assert.Equal("committed", (await host.GetAsync($"/consensus/{chunk}"))["phase"].GetString());
        Assert.Equal([0], await host.QueryAsync("select cardinality(acceptors) from chunk_groups", row => row.GetInt32(0)));

        await host.AddNodesAsync(3, prefix: "native"); // nodes added later do not change a fixed group
        foreach (var node in nodes)
        {
            node.Chunks[chunk] = _others;
        }

        Assert.Equal(
            409,
            (await host.PostAsync($"/chunk/{chunk}/commit", MetadataHost.Commit(video, _others, nodes.Select(node => node.Url)))).Status
        );
    }

    [Fact]
    public async Task Aliases_of_a_node_mean_the_node_and_two_names_are_not_two_copies()
    {
        await using var host = await MetadataHost.StartAsync(servers, Ct, ("Metadata:Aliases:0", "http://storage-node-2:8081=node-2"));
        var nodes = await host.AddNodesAsync(3);
        var video = await host.CreateVideoAsync();
        var chunk = ChunkNames.Chunk(Guid.Parse(video), 0);
        nodes[0].Chunks[chunk] = nodes[1].Chunks[chunk] = _bytes;
        nodes[2].IsFull = true; // otherwise repair adds a third copy
        var localhost = nodes[0].Url.Replace("127.0.0.1", "localhost", StringComparison.Ordinal); // resolved through /ping

        var refused = await host.PostAsync(
            $"/chunk/{chunk}/commit",
            MetadataHost.Commit(video, _bytes, [nodes[0].Url, localhost, nodes[2].Url])
        );
        Assert.False(refused["success"].GetBoolean());
        var committed = await host.CommitAsync(
            chunk,
            MetadataHost.Commit(video, _bytes, [localhost, "http://storage-node-2:8081", "http://127.0.0.1:1"])
        );
        Assert.True(committed["success"].GetBoolean(), committed.ToString());
        Assert.Equal(
            [localhost, "http://storage-node-2:8081"],
            committed["committed_nodes"].EnumerateArray().Select(url => url.GetString())
        );
        var replicas = (await host.GetAsync($"/manifest/{video}"))["chunks"]
            [0]
            .GetProperty("replicas")
            .EnumerateArray()
            .Select(url => url.GetString());
        Assert.Equal(nodes[..2].Select(node => node.Url).Order(), replicas.Order());
    }

    [Fact]
    public async Task A_coded_chunk_is_committed_with_its_fragments_and_is_read_whole_here()
    {
        await using var host = await MetadataHost.StartAsync(servers, Ct);
        var nodes = await host.AddNodesAsync(5);
        var video = await host.CreateVideoAsync();
        var coded = CodedChunk.Of(video, [.. Enumerable.Range(0, 1000).Select(i => (byte)i)]);
        coded.StoreOn(nodes);
        var committed = await host.CommitAsync(coded.Id, coded.Commit(nodes));
        Assert.True(committed["success"].GetBoolean(), committed.ToString());
        Assert.Equal(5, committed["committed_nodes"].GetArrayLength());

        var fragments = (await host.GetAsync($"/chunk/{coded.Id}/fragments"))["fragments"];
        Assert.Equal(
            ["fragment_id", "chunk_id", "fragment_index", "node_url", "size_bytes", "checksum", "status", "created_at"],
            fragments[0].EnumerateObject().Select(field => field.Name)
        );
        Assert.Equal(
            nodes.Select(node => node.Url),
            fragments.EnumerateArray().Select(fragment => fragment.GetProperty("node_url").GetString())
        );
        Assert.All(fragments.EnumerateArray(), fragment =>
            Assert.Equal((334, "active"), (fragment.GetProperty("size_bytes").GetInt32(), fragment.GetProperty("status").GetString()))
        );

        var entry = (await host.GetAsync($"/manifest/{video}"))["chunks"][0];
        Assert.Equal(
            ("erasure_coding", 5),
            (entry.GetProperty("redundancy_mode").GetString(), entry.GetProperty("fragments").GetArrayLength())
        );
        var here = Assert.Single(entry.GetProperty("replicas").EnumerateArray()).GetString()!;
        foreach (var lost in (int[])[0, 4])
        {
            nodes[lost].Chunks.Clear();
        }

        using var whole = await host.Http.GetAsync($"{here}/chunk/{coded.Id}", Ct);
        Assert.Equal(coded.Bytes, await whole.Content.ReadAsByteArrayAsync(Ct));
        Assert.Equal(
            (Checksum.HexOf(coded.Bytes), "1000"),
            (whole.Headers.NonValidated["ETag"].ToString(), whole.Headers.GetValues("X-Chunk-Size").Single())
        );
        using HttpRequestMessage ping = new(HttpMethod.Head, $"{here}/ping");
        using var pinged = await host.Http.SendAsync(ping, Ct);
        Assert.True(pinged.IsSuccessStatusCode && pinged.Headers.Contains("X-Node-ID"));
        RouteTests.AssertError(await host.GetAsync("/chunk/unknown"), 404, "Chunk not found");
    }

    [Fact]
    public async Task Fragments_that_do_not_make_a_chunk_are_refused()
    {
        await using var host = await MetadataHost.StartAsync(servers, Ct);
        var nodes = await host.AddNodesAsync(5);
        var video = await host.CreateVideoAsync();
        var coded = CodedChunk.Of(video, new byte[1000]);
        nodes[0].Chunks[Protocol.ChunkNames.Fragment(coded.Id, 0)] = coded.Shards[0];
        nodes[1].Chunks[Protocol.ChunkNames.Fragment(coded.Id, 1)] = coded.Shards[1];
        var before = await host.DumpAsync();
        Assert.False((await host.PostAsync($"/chunk/{coded.Id}/commit", coded.Commit(nodes)))["success"].GetBoolean());
        foreach (
            var text in (Func<string, string>[])
                [
                    body => body.Replace("\"fragment_index\":4", "\"fragment_index\":3", StringComparison.Ordinal),
                    body => body.Replace("\"size_bytes\":334", "\"size_bytes\":335", StringComparison.Ordinal),
                    body => body.Replace("\"fragments_metadata\"", "\"others\"", StringComparison.Ordinal),
                ]
        )
        {
            Assert.Equal(
                400,
                (await host.PostAsync($"/chunk/{coded.Id}/commit", text(JsonSerializer.Serialize(coded.Commit(nodes))))).Status
            );
        }

        Assert.Equal(before, await host.DumpAsync());
    }

    [Fact]
    public async Task Commits_at_once_share_their_messages()
    {
        await using var host = await MetadataHost.StartAsync(servers, Ct);
        var nodes = await host.AddNodesAsync(3);
        var video = await host.CreateVideoAsync();
        await host.StoreAsync(video, _bytes, nodes);
        await Task.WhenAll(Enumerable.Range(1, 64).Select(sequence => host.StoreAsync(video, _bytes, nodes, sequence)));
        Assert.Contains(nodes, node => node.Batches.Any(size => size > 4));
        Assert.Equal(65, (await host.GetAsync($"/manifest/{video}"))["total_chunks"].GetInt32());
    }

    /// <summary>They are committed together, and then share messages and fsyncs.</summary>
    [Fact]
    public async Task The_chunks_of_one_video_have_the_same_acceptors()
    {
        const int Videos = 4;
        await using var host = await MetadataHost.StartAsync(servers, Ct);
        var nodes = await host.AddNodesAsync(5);
        await Poll.UntilAsync(
            async () => (await host.QueryAsync("select count(*) from nodes where is_native", row => row.GetInt64(0)))[0],
            count => count == nodes.Length,
            TimeSpan.FromSeconds(10),
            "nodes known to be native"
        );
        for (var video = 0; video < Videos; video++)
        {
            var id = await host.CreateVideoAsync();
            await Task.WhenAll(Enumerable.Range(0, 8).Select(sequence => host.StoreAsync(id, _bytes, nodes[..3], sequence)));
        }

        var groups = await host.QueryAsync(
            """
            select count(distinct acceptors), min(cardinality(acceptors))
            from chunk_groups join chunk_decisions using (chunk_id) group by video_id
            """,
            row => (row.GetInt64(0), row.GetInt32(1))
        );
        Assert.Equal(Enumerable.Repeat((1L, ChunkLimits.Acceptors), Videos), groups);
    }

    private static ChunkDecision RivalDecision(string video, int i) =>
        new($"c{i % 3}", video, i, 1, Checksum.HexOf(_bytes), RedundancyMode.Replication, ["n"], ["u"], null);

    /// <summary>The calls wait behind a locked table, so that they then share a batch.</summary>
    private static async Task<T[]> TogetherAsync<T>(MetadataHost host, int count, Func<int, Task<T>> call)
    {
        await using var connection = await host.Source.OpenConnectionAsync(Ct);
        await using var transaction = await connection.BeginTransactionAsync(Ct);
        await connection.ExecuteAsync("lock table chunk_decisions", [], Ct);
        var calls = Task.WhenAll(Enumerable.Range(0, count).Select(call));
        await transaction.CommitAsync(Ct);
        return await calls;
    }
}
