using System.Net;
using Lifecycle.Tests.Webhooks;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Time.Testing;
using VideoPlatform.Client;

namespace Lifecycle.Tests.Client;

/// <summary>The .NET client against Upload.Api, over a network that fails.</summary>
public sealed class ClientTests(SharedStore shared) : IClassFixture<SharedStore>, IAsyncLifetime
{
    private SessionClient _account = null!;
    private VideoPlatformClient _client = null!;

    public async ValueTask InitializeAsync()
    {
        _account = await (await shared.ReplicasAsync(1, TestAccount.Nearby))[0].AccountAsync(Ct);
        _client = new(_account.Http.BaseAddress!, _account.ApiKey);
    }

    public ValueTask DisposeAsync()
    {
        _account.Dispose();
        return default;
    }

    [Fact]
    public async Task An_interrupted_upload_sends_only_the_rest_and_lost_responses_make_no_second_video()
    {
        var path = await ClipAsync(padding: 6 << 20);
        var dying = Through((request, send) => LastSegment(request) == "2" ? throw new InvalidOperationException() : send());
        await Assert.ThrowsAsync<InvalidOperationException>(() => dying.UploadAsync(path, new("Été")));

        HashSet<string> seen = [];
        Reports progress = [];
        var lossy = Through(
            async (request, send) =>
            {
                var response = await send();
                return seen.Add(LastSegment(request)) ? throw new HttpRequestException() : response;
            }
        );
        var video = await lossy.UploadAsync(path, new("Été"), progress);

        Assert.DoesNotContain("1", seen);
        Assert.Equal([5 << 20, new FileInfo(path).Length], progress);
        Assert.Equal(video.Id, (await _client.UploadAsync(path, new("Été"))).Id);
        Assert.Equal("Été", (await _client.ListVideosAsync().SingleAsync()).Title);
        using MemoryStream stored = new();
        await _client.DownloadSourceAsync(video.Id, stored);
        Assert.Equal(await File.ReadAllBytesAsync(path), stored.ToArray());
    }

    [Theory]
    [InlineData(5 << 20)]
    [InlineData((5 << 20) + 1000)]
    public async Task A_stream_of_unknown_length_is_uploaded_although_responses_are_lost(int bytes)
    {
        var (file, patches) = (SessionClient.Random(bytes), 0);
        var lossy = Through(
            async (request, send) =>
            {
                var response = await send();
                return request.Method == HttpMethod.Patch && patches++ % 3 == 0 ? throw new HttpRequestException() : response;
            }
        );

        var video = await lossy.UploadStreamAsync(new MemoryStream(file), new("Été", Tags: ["a,b"], Visibility: "private"));

        Assert.Equal(("Été", "a,b", "private"), (video.Title, video.Tags.Single(), video.Visibility));
        await shared.Store.SourceIsAsync(video.Id, file);
        await Assert.ThrowsAsync<IOException>(() => _client.UploadStreamAsync(new BreakingStream(file)));
        await Assert.ThrowsAsync<InvalidDataException>(() => _client.UploadStreamAsync(Stream.Null));
        Assert.Equal(1, await shared.Store.ScalarAsync<long>("select count(*) from videos where owner_id = $1", _account.UserId));
    }

    [Fact]
    public async Task A_changed_file_is_a_new_upload_even_under_the_same_key()
    {
        var path = await ClipAsync();
        var first = await _client.UploadAsync(path, idempotencyKey: "one");
        File.SetLastWriteTimeUtc(path, DateTime.UnixEpoch);
        Assert.NotEqual(first.Id, (await _client.UploadAsync(path, idempotencyKey: "one")).Id);
    }

    [Fact]
    public async Task A_download_continues_where_it_broke()
    {
        var path = await ClipAsync();
        List<long?> offsets = [];
        var client = Through(
            async (request, send) =>
            {
                var response = await send();
                offsets.Add(request.Headers.Range?.Ranges.Single().From);
                if (offsets.Count == 1)
                {
                    response.Content = new StreamContent(new BreakingStream((await response.Content.ReadAsByteArrayAsync())[..100]));
                }

                return response;
            }
        );
        using MemoryStream stored = new();
        await client.DownloadSourceAsync((await _client.UploadAsync(path)).Id, stored);
        Assert.Equal([null, 100], offsets);
        Assert.Equal(await File.ReadAllBytesAsync(path), stored.ToArray());
    }

    [Fact]
    public async Task A_file_that_is_no_video_is_refused_and_leaves_no_upload_open()
    {
        var path = await Sources.WriteAsync([.. Enumerable.Repeat((byte)'a', 5000)], "mp4");
        Assert.Equal("not-media", (await Assert.ThrowsAsync<VideoPlatformException>(() => _client.UploadAsync(path))).Code);
        Assert.DoesNotContain(await _client.ListUploadsAsync().ToListAsync(), upload => upload.Status == "active");
    }

    [Fact]
    public async Task A_POST_that_could_take_effect_twice_is_not_repeated()
    {
        var client = Through(
            async (_, send) =>
            {
                using var lost = await send();
                throw new HttpRequestException();
            }
        );
        await Assert.ThrowsAsync<HttpRequestException>(() => client.CreatePlaylistAsync(new("Term")));
        Assert.Single(await _client.ListPlaylistsAsync().ToListAsync());
    }

    [Fact]
    public async Task Retry_After_is_waited_for_unless_it_is_too_long()
    {
        Queue<int> seconds = new([30, 40, 3600]);
        Delays time = new();
        var client = Through(
            (_, _) =>
                Task.FromResult(
                    new HttpResponseMessage(HttpStatusCode.TooManyRequests)
                    {
                        Headers = { RetryAfter = new(TimeSpan.FromSeconds(seconds.Dequeue())) },
                    }
                ),
            time
        );
        var refusal = await Assert.ThrowsAsync<VideoPlatformException>(() => client.CreatePlaylistAsync(new("Term")));
        Assert.Equal([30, 40], time.Seconds);
        Assert.Equal(TimeSpan.FromHours(1), refusal.RetryAfter);
    }

    [Fact]
    public async Task A_list_follows_its_pages()
    {
        Guid[] videos = [await shared.Store.UploadedAsync(_account.UserId), await shared.Store.UploadedAsync(_account.UserId)];
        var client = Through(
            (request, send) =>
            {
                request.RequestUri = new(request.RequestUri!.AbsoluteUri.Replace("limit=100", "limit=1"));
                return send();
            }
        );
        Assert.Equal(videos.Order(), await client.ListVideosAsync().Select(video => video.Id).Order().ToListAsync());
    }

    [Theory]
    [InlineData("READY", null)]
    [InlineData("FAILED", VideoPlatformException.ProcessingFailed)]
    public async Task Waiting_ends_with_the_processing(string state, string? code)
    {
        var (video, polls) = (await shared.Store.UploadedAsync(_account.UserId), 0);
        var client = Through(
            async (_, send) =>
            {
                if (++polls == 3)
                {
                    await shared.Store.ExecuteAsync($"update videos set state = '{state}', version = 1 where id = $1", video);
                }

                return await send();
            }
        );
        var failure = (VideoPlatformException?)await Record.ExceptionAsync(() => client.WaitForVideoAsync(video, Ct));
        Assert.Equal((3, code), (polls, failure?.Code));
    }

    [Theory]
    [InlineData(null)]
    [InlineData("the secret")]
    public async Task A_delivery_verifies_unless_it_is_changed_or_old_and_has_title_and_metadata(string? secret)
    {
        await using var receiver = await WebhookReceiver.StartAsync(Ct);
        var webhook = await _client.CreateWebhookAsync(
            new(receiver.Url(), new Dictionary<string, bool> { ["video_deleted"] = true }, secret)
        );
        var id = await shared.Store.UploadedAsync(_account.UserId);
        await _client.UpdateVideoAsync(id, new("Été", Metadata: new() { ["courseId"] = 12 }));
        await _client.DeleteVideoAsync(id);
        var (_, headers, body, _) = (await receiver.WaitAsync(1))[0];
        FakeTimeProvider time = new(TimeProvider.System.GetUtcNow());
        WebhookVerifier verifier = new(secret ?? webhook.Secret!, time);

        var video = verifier.Verify(body, headers.GetValueOrDefault)!.DataAs<Video>();

        Assert.Equal((id, "Été", 12), (video.Id, video.Title, (int)video.Metadata!["courseId"]!));
        Assert.Null(verifier.Verify([.. body, 32], headers.GetValueOrDefault));
        Assert.Null(verifier.Verify(body, _ => null));
        Assert.Null(new WebhookVerifier("another").Verify(body, headers.GetValueOrDefault));
        time.Advance(TimeSpan.FromMinutes(6));
        Assert.Null(verifier.Verify(body, headers.GetValueOrDefault));
    }

    [Fact]
    public async Task A_connection_string_gives_a_client_and_a_health_check()
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Configuration["ConnectionStrings:video"] = $"Endpoint={_client.Endpoint};ApiKey={_account.ApiKey}";
        builder.AddVideoPlatformClient("video");
        builder.AddKeyedVideoPlatformClient("video", settings => settings.ApiKey = "wrong");
        using var host = builder.Build();

        Assert.Equal(_account.UserId, (await host.Services.GetRequiredService<VideoPlatformClient>().GetAccountAsync()).Id);
        var keyed = host.Services.GetRequiredKeyedService<VideoPlatformClient>("video");
        Assert.Equal(HttpStatusCode.Unauthorized, (await Assert.ThrowsAsync<VideoPlatformException>(() => keyed.GetAccountAsync())).Status);
        var health = host.Services.GetRequiredService<HealthCheckService>();
        await Poll.UntilAsync(
            () => health.CheckHealthAsync(),
            report => report.Entries["VideoPlatform_video"].Status == HealthStatus.Healthy,
            TimeSpan.FromSeconds(30),
            "a healthy platform"
        );
    }

    private static string LastSegment(HttpRequestMessage request) => request.RequestUri!.Segments[^1];

    private static async Task<string> ClipAsync(int padding = 0)
    {
        var clip = await Sources.ClipAsync("client", "mp4", Sources.Picture("10", 1, size: "160x90"), "", "-c:v mpeg4");
        return await Sources.WriteAsync(
            [.. await File.ReadAllBytesAsync(clip), 0, 0, 0, 0, .. "free"u8, .. SessionClient.Random(padding)],
            "mp4"
        );
    }

    private VideoPlatformClient Through(
        Func<HttpRequestMessage, Func<Task<HttpResponseMessage>>, Task<HttpResponseMessage>> handle,
        TimeProvider? time = null
    ) =>
        new(
            new(new Interceptor(handle)),
            new()
            {
                Endpoint = _client.Endpoint,
                ApiKey = _account.ApiKey,
                ParallelParts = 1,
            },
            time ?? new FastTime()
        );

    private sealed class Reports : List<long>, IProgress<TransferProgress>
    {
        public void Report(TransferProgress value) => Add(value.Bytes);
    }

    private sealed class BreakingStream(byte[] start) : MemoryStream(start)
    {
        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            Position < Length ? base.ReadAsync(buffer, cancellationToken) : throw new IOException();
    }

    /// <summary>Records delays and skips them.</summary>
    private sealed class Delays : TimeProvider
    {
        public List<double> Seconds { get; } = [];

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Seconds.Add(dueTime.TotalSeconds);
            return base.CreateTimer(callback, state, TimeSpan.Zero, period);
        }
    }
}
