using System.Net;
using Lifecycle.Store.Uploads;

namespace Lifecycle.Tests;

/// <summary>Concurrent requests for one tus upload: which one writes, which one ends, and which bytes count.</summary>
public sealed class TusLockTests(SharedStore shared) : TwoReplicaTests(shared)
{
    private UploadLocks Locks => Store.Get<UploadLocks>();

    /// <summary>The client still sends, but slowly. A HEAD from another request ends the PATCH, and the received bytes are kept.</summary>
    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData(1000)]
    [InlineData(Part + 1000)]
    public async Task A_HEAD_at_another_replica_ends_a_PATCH_that_hangs_and_what_it_brought_counts(int arrived)
    {
        var file = SessionClient.Random((2 * Part) + 10);
        var path = await Client.CreateAsync(file.Length);
        TaskCompletionSource sent = new();
        using var body = Trickle(file, arrived, sent);
        var hanging = Client.PatchAsync(path, 0, body);
        await sent.Task;
        // The server might not have received the bytes yet. On a busy machine the HEAD would overtake them.
        await Poll.UntilAsync(
            () =>
                Store.ScalarAsync<long>(
                    "select case when lock_token is null then -1 else received end from upload_sessions where id = $1",
                    IdOf(path)
                ),
            received => received == arrived / Part * Part,
            Within,
            "the request that writes"
        );
        var offset = await Other.OffsetAsync(path);
        Assert.InRange(offset, arrived, file.Length - 1);
        await EndsAsync(hanging);
        using var rest = await Other.PatchAsync(path, offset, file[(int)offset..]);
        Assert.Equal(HttpStatusCode.NoContent, rest.StatusCode);
        await Store.SourceIsAsync(Guid.Parse(rest.Header("X-Video-Id")!), file);
    }

    [Fact]
    public async Task A_client_that_goes_in_the_middle_has_sent_what_arrived()
    {
        var file = SessionClient.Random(Part + 5000);
        var path = await Client.CreateAsync(file.Length);
        using CancellationTokenSource gone = new();
        using var body = Trickle(file, Part + 1000);
        body.Headers.ContentType = new("application/offset+octet-stream");
        using HttpRequestMessage request = new(HttpMethod.Patch, path)
        {
            Content = body,
            Headers = { { "Tus-Resumable", "1.0.0" }, { "Upload-Offset", "0" } },
        };
        var sending = Client.Http.SendAsync(request, gone.Token);
        // When the first part is in the store, the bytes after it have been received too.
        await Poll.UntilAsync(
            () => Store.ScalarAsync<long>("select received from upload_sessions where id = $1", IdOf(path)),
            received => received == Part,
            Within,
            "the first part"
        );
        await gone.CancelAsync();
        await Assert.ThrowsAnyAsync<Exception>(() => sending);
        var offset = await Other.OffsetAsync(path);
        Assert.InRange(offset, Part + 1000, file.Length - 1);
        using var rest = await Other.PatchAsync(path, offset, file[(int)offset..]);
        await Store.SourceIsAsync(Guid.Parse(rest.Header("X-Video-Id")!), file);
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_dead_holder_s_lock_is_taken_over_and_its_late_commit_does_not_count()
    {
        var file = SessionClient.Random(3000);
        var path = await Client.CreateAsync(file.Length);
        var id = IdOf(path);
        var dead = (await Locks.AcquireAsync(id, Ct))!.Value; // nothing renews it
        Assert.Null(await Locks.AcquireAsync(id, Ct));
        Assert.Equal(LockHeartbeat.Wanted, await Locks.RenewAsync(id, dead, Ct));
        Assert.Equal(0, await Other.OffsetAsync(path));
        Assert.Equal(LockHeartbeat.Lost, await Locks.RenewAsync(id, dead, Ct));
        Assert.False(await Locks.CommitAsync(id, dead, 2000, ["videos/zombie"], Ct));
        using var patched = await Client.PatchAsync(path, 0, file);
        await Store.SourceIsAsync(Guid.Parse(patched.Header("X-Video-Id")!), file);
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_holder_that_lives_and_does_not_go_is_423()
    {
        var path = await Client.CreateAsync(10);
        var id = IdOf(path);
        var held = (await Locks.AcquireAsync(id, Ct))!.Value;
        using CancellationTokenSource over = new();
        var beating = BeatAsync(id, held, over.Token);
        var answers = await Task.WhenAll(
            Client.TusAsync("HEAD", path, null),
            Other.PatchAsync(path, 0, [1]),
            Other.TusAsync("DELETE", path, null)
        );
        Assert.All(answers, answer => Assert.Equal(HttpStatusCode.Locked, answer.StatusCode));
        await over.CancelAsync();
        await beating;
        await Locks.ReleaseAsync(id, held, Ct);
        using var patched = await Other.PatchAsync(path, 0, new byte[10]);
        Assert.Equal(HttpStatusCode.NoContent, patched.StatusCode);
        Array.ForEach(answers, answer => answer.Dispose());
    }

    [Fact]
    public async Task Of_many_PATCHes_at_one_offset_one_counts()
    {
        var file = SessionClient.Random(1000); // arrives whole; the others could take the lock in the middle of a large one
        var path = await Client.CreateAsync(file.Length);
        var answers = await Task.WhenAll(Enumerable.Range(0, 6).Select(i => (i % 2 == 0 ? Client : Other).PatchAsync(path, 0, file)));
        var done = Assert.Single(answers, answer => answer.StatusCode == HttpStatusCode.NoContent);
        Assert.All(answers, answer =>
            Assert.True(
                answer.StatusCode is HttpStatusCode.NoContent or HttpStatusCode.Conflict or HttpStatusCode.Locked,
                $"{answer.StatusCode}"
            )
        );
        var video = Guid.Parse(done.Header("X-Video-Id")!);
        await Store.SourceIsAsync(video, file);
        Assert.Equal(1, await Store.ScalarAsync<long>("select count(*) from jobs where video_id = $1", video));
        Array.ForEach(answers, answer => answer.Dispose());
    }

    [Fact]
    public async Task No_response_reports_the_last_byte_before_the_video_exists()
    {
        var path = await Client.CreateAsync(10);
        var held = (await Locks.AcquireAsync(IdOf(path), Ct))!.Value;
        var session = (await Store.Get<UploadSessions>().FindAsync(IdOf(path), Ct))!;
        Assert.True(await Locks.CommitLastAsync(session, held, TimeSpan.FromHours(1), isInterrupted: false, Ct));
        Task<HttpResponseMessage>[] requests =
        [
            Other.TusAsync("HEAD", path, null),
            Other.PatchAsync(path, 0, new byte[10]),
            Other.PatchAsync(path, 10, Array.Empty<byte>()),
        ];
        await Task.Delay(TimeSpan.FromSeconds(1), TimeProvider.System, Ct);
        Assert.DoesNotContain(requests, request => request.IsCompleted);
        await Store.Get<UploadStore>().VerifiedAsync(session.VideoId, Ct);
        var responses = await Task.WhenAll(requests);
        Assert.Equal([200, 409, 204], responses.Select(response => (int)response.StatusCode));
        Assert.All(responses, response => Assert.Equal("10", response.Header("Upload-Offset")));
        Array.ForEach(responses, response => response.Dispose());
    }

    private static Guid IdOf(string path) => Guid.Parse(path["/files/".Length..]);

    /// <summary>Expects 423, or a connection that was closed while the client was still sending.</summary>
    private static async Task EndsAsync(Task<HttpResponseMessage> hanging)
    {
        try
        {
            using var ended = await hanging;
            await ended.ProblemAsync(423, "upload-locked");
        }
        catch (HttpRequestException)
        {
            // The request has ended too.
        }
    }

    private async Task BeatAsync(Guid id, long token, CancellationToken ct)
    {
        using PeriodicTimer timer = new(TimeSpan.FromMilliseconds(500));
        try
        {
            while (await timer.WaitForNextTickAsync(ct))
            {
                await Locks.RenewAsync(id, token, Ct);
            }
        }
        catch (OperationCanceledException)
        {
            // The test has ended the lock.
        }
    }

    /// <summary>Sends the first bytes immediately. The others are too slow to end within the test, but fast enough for Kestrel.</summary>
    private static PushContent Trickle(byte[] file, int first, TaskCompletionSource? sent = null) =>
        new(
            async stream =>
            {
                const int Step = 100;
                await stream.WriteAsync(file.AsMemory(0, first), Ct);
                await stream.FlushAsync(Ct);
                sent?.TrySetResult();
                using PeriodicTimer timer = new(TimeSpan.FromMilliseconds(200));
                for (var at = first; at + Step < file.Length && await timer.WaitForNextTickAsync(Ct); at += Step)
                {
                    await stream.WriteAsync(file.AsMemory(at, Step), Ct);
                    await stream.FlushAsync(Ct);
                }
            },
            file.Length
        );
}
