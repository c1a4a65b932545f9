using System.Net;
using System.Security.Cryptography;
using System.Text.Json;
using Lifecycle.Contracts.Media;
using Lifecycle.Contracts.Storage;
using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Database;
using Lifecycle.Store.Edge;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Outbox;
using Lifecycle.Store.Playback;
using Lifecycle.Store.Transitions;
using Lifecycle.Store.Videos;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using VideoPlatform.Data;
using VideoPlatform.ServiceDefaults;

namespace Streaming.Tests.Platform;

/// <summary>A READY video with its contents by segment id.</summary>
public sealed record SeededVideo(Guid Id, Catalogue Catalogue, IReadOnlyDictionary<string, byte[]> Segments, byte[] Poster)
{
    public StoredObject ObjectOf(string segmentId) =>
        SegmentId.TryParse(segmentId, out var id) ? Catalogue.Find(id)! : throw new ArgumentException("No segment id.", nameof(segmentId));
}

/// <summary>The rest of the platform: uploads, processes and deletes videos in the same stores.</summary>
public sealed class Library : IAsyncDisposable
{
    private readonly WebApplication _host;
    private readonly LifecycleDatabase _database;
    private readonly ObjectStore _objects;
    private readonly string _folder = Directory.CreateTempSubdirectory("streaming-tests-").FullName;

    private Library(WebApplication host)
    {
        _host = host;
        _database = host.Services.GetRequiredService<LifecycleDatabase>();
        _objects = host.Services.GetRequiredService<ObjectStore>();
    }

    public static async Task<Library> OpenAsync(string database, Uri broker, string storage)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.Configuration.AddInMemoryCollection(
            new Dictionary<string, string?>(StringComparer.Ordinal)
            {
                ["ConnectionStrings:videodb"] = database,
                ["ConnectionStrings:messaging"] = broker.ToString(),
                ["ConnectionStrings:storage"] = storage,
            }
        );
        builder
            .AddPostgres("videodb", connections: 4)
            .AddRabbitMQ("messaging")
            .AddS3("storage", bucket => builder.Services.AddSingleton(new Bucket(bucket)));
        builder.Services.AddLogging().AddVideoStore().AddEdgeStore().AddPlaybackStore().AddOutboxRelay();
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        Library library = new(builder.Build());
        await library._host.StartAsync();
        return library;
    }

    /// <summary>Adds a video in any state, without a version.</summary>
    public async Task<Guid> AddAsync(VideoState state)
    {
        var id = Guid.CreateVersion7();
        await ExecuteAsync("insert into videos (id, state) values ($1, $2)", id, VideoLifecycle.Table.NameOf(state));
        return id;
    }

    /// <summary>Adds a video that is being processed, with picture and sound.</summary>
    /// <returns>The video and its job.</returns>
    public async Task<(Guid Id, Guid JobId)> ProcessingAsync()
    {
        var (id, jobId) = (await AddAsync(VideoState.Processing), Guid.CreateVersion7());
        await ExecuteAsync("""update videos set probe = '{"videoCodec":"h264","audioCodecs":["aac"]}' where id = $1""", id);
        await ExecuteAsync("insert into jobs (id, video_id, state, version) values ($1, $2, 'processing', 1)", jobId, id);
        return (id, jobId);
    }

    /// <summary>Stores a job's outline, with a chunk task for each segment. The task's ordinal is the segment's index.</summary>
    public Task PlanAsync(Guid jobId, Catalogue version)
    {
        int[] tasks = [.. Enumerable.Range(0, version.Video[0].Segments.Count)];
        var tracks = version.Tracks.Select(track => new OutlinedTrack(
            track.Name,
            track.Codecs,
            track.PeakBandwidth,
            [.. track.Segments.Select(track.SecondsOf)],
            tasks
        )
        {
            Video = track is VideoRendition video ? new(video.Width, video.Height, video.FrameRate) : null,
            Audio = track is AudioRendition audio ? new(audio.Label, audio.Language, audio.Channels, audio.IsDefault) : null,
        });
        return ExecuteAsync(
            """
            with planned as (insert into outlines (job_id, outline) values ($1, $2::jsonb))
            insert into tasks (id, job_id, video_id, kind, ordinal, state, priority, job_sequence)
            select gen_random_uuid(), id, video_id, 'chunk', unnest($3), 'runnable', 5, 1 from jobs where id = $1
            """,
            jobId,
            JsonSerializer.Serialize(new(version.Version, 6, [.. tracks], "360p"), MediaJson.Default.VersionOutline),
            tasks
        );
    }

    /// <summary>Gives a job up, and plans another version of its video.</summary>
    public async Task PlanAgainAsync(Guid jobId, Catalogue version)
    {
        var next = Guid.CreateVersion7();
        await ExecuteAsync("update jobs set state = 'cancelled' where id = $1", jobId);
        await ExecuteAsync(
            "insert into jobs (id, video_id, state, version) select $2, video_id, 'processing', $3 from jobs where id = $1",
            jobId,
            next,
            version.Version
        );
        await PlanAsync(next, version);
    }

    public Task<List<int>> WantedAsync(Guid jobId) =>
        _database.Source.ListAsync(
            "select ordinal from tasks where job_id = $1 and wanted_at is not null order by 1",
            [jobId],
            row => row.GetInt32(0),
            Ct
        );

    /// <summary>Publishes segments of a version before it is READY, as a committed task does.</summary>
    /// <param name="version">The finished version, whose objects are stored already.</param>
    /// <param name="count">The number of segments from <paramref name="first"/> on.</param>
    public Task PublishEarlyAsync(Guid jobId, Catalogue version, string track, int first, int count)
    {
        var whole = version.Tracks.Single(each => each.Name == track);
        Track[] published = [whole with { Segments = [.. whole.Segments.Skip(first).Take(count)] }];
        var part = version with
        {
            Video = [.. published.OfType<VideoRendition>()],
            Audio = [.. published.OfType<AudioRendition>()],
            Poster = null,
            Storyboard = null,
        };
        return ExecuteAsync(
            "insert into early_segments (job_id, lease_token, first, is_sound, part) values ($1, 7, $2, $3, $4::jsonb)",
            jobId,
            first,
            part.Video.Count == 0,
            JsonSerializer.Serialize(part, MediaJson.Default.Catalogue)
        );
    }

    /// <summary>Ends a video's processing with a failure that can be retried.</summary>
    public async Task FailAsync(Guid id, Guid jobId)
    {
        await ExecuteAsync(
            """
            with failed as (update jobs set state = 'failed' where id = $1),
            task as (
                insert into tasks (id, job_id, video_id, kind, ordinal, state, priority, job_sequence)
                values ($1, $1, $2, 'audio', 1, 'failed', 5, 1))
            insert into dead_letters (id, task_id, job_id, video_id, category, reason, attempts) values ($1, $1, $1, $2, 'media', '', 1)
            """,
            jobId,
            id
        );
        await using var transaction = await _database.BeginAsync(Ct);
        await transaction.MoveAsync((await transaction.LockVideoAsync(id, Ct))!, VideoTrigger.ProcessingFailed, null, Ct);
        await transaction.CommitAsync(Ct);
    }

    /// <summary>Adds a READY video with two renditions and one audio track.</summary>
    public async Task<SeededVideo> ReadyAsync(params int[] segmentBytes)
    {
        var id = await AddAsync(VideoState.Processing);
        return await PublishAsync(id, 1, segmentBytes.Length == 0 ? [100_000, 70_001] : segmentBytes);
    }

    /// <summary>Stores a version's objects and makes the video READY, with the event.</summary>
    public async Task<SeededVideo> PublishAsync(Guid id, int version, params int[] segmentBytes)
    {
        var video = await StoreAsync(id, version, segmentBytes);
        await CommitAsync(id, video.Catalogue);
        return video;
    }

    /// <summary>Stores a version's objects.</summary>
    public async Task<SeededVideo> StoreAsync(Guid id, int version, params int[] segmentBytes)
    {
        Dictionary<string, byte[]> contents = new(StringComparer.Ordinal);
        Task<StoredObject> PutAsync(string name, byte[] bytes, string type) => StoreAsync(id, version, name, bytes, type);

        async Task<(StoredObject Init, List<Segment> Segments)> TrackAsync(string name, IEnumerable<int> sizes)
        {
            SegmentId initId = new(version, name, null);
            contents[initId.ToString()] = RandomNumberGenerator.GetBytes(700);
            var init = await PutAsync($"{name}/init.mp4", contents[initId.ToString()], "video/mp4");
            List<Segment> segments = [];
            foreach (var size in sizes)
            {
                SegmentId segmentId = new(version, name, segments.Count);
                contents[segmentId.ToString()] = RandomNumberGenerator.GetBytes(size);
                segments.Add(
                    new(
                        await PutAsync($"{name}/{segments.Count}.m4s", contents[segmentId.ToString()], "video/mp4"),
                        segments.Count * 540_000L,
                        540_000,
                        180,
                        name == "audio" ? 0 : Math.Min(size, 10)
                    )
                );
            }

            return (init, segments);
        }

        async Task<VideoRendition> RenditionAsync(string name, int width, int height, int share)
        {
            var (init, segments) = await TrackAsync(name, segmentBytes.Select(size => Math.Max(1, size / share)));
            return new()
            {
                Name = name,
                Codecs = "avc1.640028",
                Timescale = 90_000,
                PeakBandwidth = 2_000_000 / share,
                AverageBandwidth = 1_500_000 / share,
                Init = init,
                Segments = segments,
                Width = width,
                Height = height,
                FrameRate = 30,
            };
        }

        var (audioInit, audioSegments) = await TrackAsync("audio", segmentBytes.Select(_ => 5000));
        var poster = RandomNumberGenerator.GetBytes(3000);
        Catalogue catalogue = new()
        {
            Version = version,
            DurationSeconds = 6.0 * segmentBytes.Length,
            Video = [await RenditionAsync("720p", 1280, 720, 1), await RenditionAsync("360p", 640, 360, 4)],
            Audio =
            [
                new()
                {
                    Name = "audio",
                    Codecs = "mp4a.40.2",
                    Timescale = 90_000,
                    PeakBandwidth = 128_000,
                    AverageBandwidth = 128_000,
                    Init = audioInit,
                    Segments = audioSegments,
                    Language = "und",
                    Label = "Audio",
                    Channels = 2,
                    IsDefault = true,
                },
            ],
            Poster = await PutAsync("poster.jpg", poster, "image/jpeg"),
            Storyboard = new(await PutAsync("storyboard.jpg", RandomNumberGenerator.GetBytes(4000), "image/jpeg"), 2, 1, 160, 90, 2, 6),
        };
        return new(id, catalogue, contents, poster);
    }

    /// <summary>Stores one of a version's objects.</summary>
    public async Task<StoredObject> StoreAsync(Guid id, int version, string name, byte[] bytes, string type)
    {
        var key = ObjectKeys.Output(id, version, 7, name);
        var path = Path.Combine(_folder, Guid.NewGuid().ToString("N"));
        await File.WriteAllBytesAsync(path, bytes);
        await _objects.PutFileAsync(key, path, type, default);
        File.Delete(path);
        return new(key, bytes.Length, Convert.ToHexStringLower(SHA256.HashData(bytes)), type);
    }

    /// <summary>Adds an account with a signing key.</summary>
    public async Task<(Guid OwnerId, SigningPair Key)> AddOwnerAsync()
    {
        var ownerId = await AddAccountAsync();
        return (ownerId, await AddKeyAsync(ownerId));
    }

    public async Task<Guid> AddAccountAsync()
    {
        var id = Guid.CreateVersion7();
        await ExecuteAsync("insert into users (id, email, password_hash, role) values ($1, $2, '', 'user')", id, $"{id}@example.com");
        return id;
    }

    public Task SuspendAsync(Guid accountId) => ExecuteAsync("update users set disabled_at = now() where id = $1", accountId);

    /// <summary>A replica that starts after this gets no event that would drop a video from its cache.</summary>
    public Task EventsAreSentAsync() =>
        Poll.UntilAsync(
            () => _database.Source.ScalarAsync<long>("select count(*) from outbox", [], Ct),
            rows => rows == 0,
            TimeSpan.FromSeconds(30),
            "an empty outbox"
        );

    public async Task<SigningPair> AddKeyAsync(Guid ownerId)
    {
        SigningPair pair = new();
        pair.Id = (await _host.Services.GetRequiredService<SigningKeyStore>().CreateAsync(ownerId, "test", pair.PublicKey, Ct))!.Id;
        return pair;
    }

    public async Task RevokeAsync(Guid ownerId, SigningPair key) =>
        Assert.True(await _host.Services.GetRequiredService<SigningKeyStore>().RevokeAsync(ownerId, key.Id, Ct));

    /// <summary>Changes who can see a video, as its owner does.</summary>
    public async Task ShowAsync(Guid id, Guid ownerId, string visibility)
    {
        await using var transaction = await _database.BeginAsync(Ct);
        var video = (await transaction.LockVideoAsync(id, Ct))!;
        await transaction.Connection.ExecuteAsync(
            "update videos set privacy = $2, owner_id = $3 where id = $1",
            [id, visibility, ownerId],
            Ct
        );
        await transaction.VisibilityChangedAsync(video, Ct);
        await transaction.CommitAsync(Ct);
    }

    /// <summary>Sends no event, so replicas are as they are before it arrives.</summary>
    public Task HandOverAsync(Guid id, Guid heir) => ExecuteAsync("update videos set owner_id = $2 where id = $1", id, heir);

    /// <summary>Adds a completed edge copy, as a worker leaves it.</summary>
    public Task AddEdgeCopyAsync(SeededVideo video, Guid copyId) =>
        ExecuteAsync(
            """
            with placed as (insert into jobs (id, video_id, kind, state, version) values ($1, $2, 'edge', 'completed', $3)
            returning id, video_id)
            insert into edge_copies (id, video_id) select id, video_id from placed
            """,
            copyId,
            video.Id,
            video.Catalogue.Version
        );

    /// <summary>Withdraws the owner's request for an edge copy.</summary>
    public async Task RefuseEdgeCopyAsync(Guid id) =>
        Assert.Equal("Moved", (await _host.Services.GetRequiredService<EdgeCopies>().SetAsync(id, isWanted: false, default)).ToString());

    public Task<long> ViewsAsync(Guid id) =>
        _database.Source.ScalarAsync<long>("select count from video_views where video_id = $1", [id], Ct);

    /// <returns>Whether the video's archiving should end. Empty until a use has been noted.</returns>
    public Task<List<bool>> WakesAsync(Guid id) =>
        _database.Source.ListAsync("select wakes from video_uses where video_id = $1", [id], row => row.GetBoolean(0), Ct);

    public Task RemoveObjectAsync(string key) => _objects.DeleteAsync([key], default);

    public async Task DeleteAsync(Guid id) =>
        Assert.Equal("Moved", (await _host.Services.GetRequiredService<VideoStore>().DeleteAsync(id, default)).ToString());

    public async ValueTask DisposeAsync()
    {
        await _host.StopAsync();
        await _host.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    private Task ExecuteAsync(string sql, params object?[] parameters) => _database.Source.ExecuteAsync(sql, parameters, Ct);

    /// <summary>Makes a video READY with this version, with the event.</summary>
    public async Task CommitAsync(Guid id, Catalogue catalogue)
    {
        await using var transaction = await _database.BeginAsync(default);
        var video = (await transaction.LockVideoAsync(id, default))!;
        await transaction.Connection.ExecuteAsync(
            "insert into video_versions (video_id, version, catalogue, conformance, media) values ($1, $2, $3::jsonb, $4::jsonb, '{}')",
            [
                id,
                catalogue.Version,
                JsonSerializer.Serialize(catalogue, MediaJson.Default.Catalogue),
                JsonSerializer.Serialize(
                    new ConformanceReport([new("EveryObjectIsStored", Passed: true, "all")]),
                    MediaJson.Default.ConformanceReport
                ),
            ],
            Ct
        );
        await transaction.Connection.ExecuteAsync(
            "update videos set version = $2, is_archived = $3 where id = $1",
            [id, catalogue.Version, catalogue.IsArchived],
            Ct
        );
        // A second version causes no transition, because the video is already READY.
        await transaction.MoveAsync(video, VideoTrigger.OutputsVerified, null, default);
        await transaction.CommitAsync(default);
    }
}
