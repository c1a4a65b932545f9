using Lifecycle.Contracts.Jobs;
using Lifecycle.Contracts.Storage;
using Lifecycle.Contracts.Tasks;
using Lifecycle.Store.Live;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Tasks;
using Lifecycle.Store.Videos;
using Lifecycle.Tests.Access;
using Lifecycle.Tests.Groups;
using VideoPlatform.Management.Retention;
using VideoPlatform.Management.Trash;

namespace Lifecycle.Tests.Retention;

/// <summary>Each test has a private course of one lecture, which its teacher has shared with a pupil's class.</summary>
public sealed partial class SchoolYearTests(SharedStore shared) : IClassFixture<SharedStore>, IAsyncLifetime
{
    private const string Large = """{"name":"720p","width":1280,"height":720,"bitrate":3000}""";
    private const string Small = """{"name":"360p","width":640,"height":360,"bitrate":1000}""";

    private static readonly ClaimRoom _room = new(1, 1, int.MaxValue) { FreeForIdleWork = 1 };

    private readonly TestStore _store = shared.Store;
    private readonly List<HttpClient> _clients = [];
    private ApiHost _host = null!;
    private TestGroup _class = null!;
    private Person _admin = null!;
    private Person _teacher = null!;
    private Person _pupil = null!;
    private Guid _lecture;
    private Guid _course;

    public async ValueTask InitializeAsync()
    {
        await shared.EmptyAsync();
        await _store.ExecuteAsync("update site set trash_days = 30, archive_months = null, trash_months = null");
        await _store.ExecuteAsync("with ended as (delete from streams) delete from trash");
        _host = await shared.HostAsync(("ratelimit:requestsPerSecond", "10000"), ("ratelimit:burst", "10000"));
        _class = await TestGroup.CreateAsync(_host);
        _clients.AddRange([_class.Admin, _class.Manager.Http]);
        _admin = new((await _host.AdminAsync(Ct)).Id, ApiHost.AdminEmail, _class.Admin);
        (_teacher, _pupil) = (await PersonAsync(), await PersonAsync());
        await _admin.Http.ExpectAsync($"PUT {_class.Path}/members/{_pupil.Id}", new { role = "member" }, "204");
        _lecture = await LectureAsync(_teacher);
        _course = (await _teacher.Client.CreatePlaylistAsync(new("Biology", VideoIds: [_lecture]), Ct)).Id;
        await GrantAsync($"playlists/{_course}", _class.Id);
    }

    public ValueTask DisposeAsync()
    {
        _clients.ForEach(http => http.Dispose());
        return default;
    }

    private static async Task<bool> CanWatchAsync(Person person, Guid video) =>
        (await person.Http.TryAsync($"GET public/videos/{video}", null)).Outcome == "200";

    private async Task<Person> PersonAsync()
    {
        var person = await Person.UnverifiedAsync(_host);
        _clients.Add(person.Http);
        return person;
    }

    private Task GrantAsync(string content, Guid grantee) =>
        _admin.Http.ExpectAsync($"PUT {content}/access/{grantee}", new { role = "viewer" }, "200");

    private async Task<Guid> LectureAsync(Person owner)
    {
        var video = await _store.UploadedAsync(owner.Id, name: "cells.mp4");
        await _store.Get<ObjectStore>().PutAsync(ObjectKeys.Source(video), new MemoryStream(new byte[10]), Ct);
        await WorkAsync();
        await _admin.Http.ExpectAsync($"PATCH videos/{video}", new { visibility = "private", title = "Cells" }, "200");
        return video;
    }

    /// <summary>Makes a private channel of the teacher's, which the class can watch, with one recording.</summary>
    private async Task<(string Id, Guid Recording)> ChannelAsync()
    {
        var channel = await _host
            .Get<ChannelStore>()
            .CreateAsync(_teacher.Id, new("Choir", Contracts.Access.Visibility.Private, PlaylistId: _course), Ct);
        var recording = await LectureAsync(_teacher);
        await _store.ExecuteAsync(
            """
            insert into streams (id, title, start_time, ingest_endpoints, request_sha256, status, workflow_state, ended_at, video_id,
                owner_id, channel_id)
            values ('live-' || $1, 'Sunday', now(), '[]', '', 'COMPLETE', 'WorkflowSucceeded', now(), $1, $2, $3)
            """,
            recording,
            _teacher.Id,
            channel!.Id
        );
        await GrantAsync($"channels/{channel.Id}", _class.Id);
        return (channel.Id, recording);
    }

    /// <summary>Does all runnable tasks. The catalogues have no objects, so the file is all that object cleanup finds.</summary>
    private async Task WorkAsync()
    {
        var outcomes = _store.Get<TaskOutcomes>();
        while ((await _store.Get<TaskQueue>().ClaimAsync("worker-0", _room, Ct)).Task is { } task)
        {
            var isArchived = task.Job == JobKind.Archive;
            var mark = isArchived ? ",\"isArchived\":true" : "";
            var catalogue = $$"""{"version":{{task.Version}},"durationSeconds":9,"video":[],"audio":[]{{mark}}}""";
            await (
                task.Kind == TaskKind.Plan ? outcomes.CompletePlanAsync(task, "{}", PlannedWork.Of(1, audio: false), Ct)
                : task.Kind == TaskKind.Finalize ? outcomes.CompleteFinalAsync(task, new(catalogue, "{}", """{"durationSeconds":9}"""), Ct)
                : outcomes.CompletePartAsync(task, "{}", null, Ct)
            );
            await _store.ExecuteAsync(
                """
                update video_versions set summary = summary || jsonb_build_object('renditions', $3::jsonb)
                where video_id = $1 and version = $2
                """,
                task.VideoId,
                task.Version,
                isArchived ? $"[{Small}]" : $"[{Large},{Small}]"
            );
        }
    }

    /// <summary>Moves all stored dates back, and runs what is then due.</summary>
    private async Task PassAsync(int days)
    {
        await _store.ExecuteAsync(
            """
            with a as (update videos set created_at = created_at - $2), b as (update video_uses set used_on = used_on - $1),
                c as (update restorable_videos set until = until - $2), d as (update trash set until = until - $2),
                e as (update retention_warnings set due_on = due_on - $1), f as (update video_versions set played_until = played_until - $2)
            update site set counts_use_since = counts_use_since - $1
            """,
            days,
            TimeSpan.FromDays(days)
        );
        await _host.Get<RetentionRules>().PassAsync(Ct);
        await _host.Get<TrashStore>().DeleteExpiredAsync(Ct);
        await _host.Get<Store.Versions.VersionStore>().ExpireAsync(TimeSpan.Zero, Ct);
        await _host.Get<VideoStore>().EndUndoAsync(Ct);
        while (await _store.ExecuteAsync("update sweeps set due = due - interval '1 day'") > 0)
        {
            await _store.Get<ObjectCleanup>().PassAsync(Ct);
        }
    }

    private async Task<bool> HasFileAsync(Guid video) =>
        await _store.Get<ObjectStore>().SizeAsync(ObjectKeys.Source(video), Ct) is not null;

    private async Task ReplaceAsync(Person owner, Guid video)
    {
        using MultipartFormDataContent form = new() { { new ByteArrayContent("\0a video"u8.ToArray()), "file", "new.mp4" } };
        var token = await owner.Http.ExpectAsync("POST upload-tokens", new { replaces = video, remove_older = true }, "201");
        using var sent = await _host.Http.PostAsync(token.Field("upload_url"), form, Ct);
        sent.EnsureSuccessStatusCode();
        await WorkAsync();
    }
}
