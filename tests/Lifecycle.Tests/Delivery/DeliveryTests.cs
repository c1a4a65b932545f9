using System.Text.Json;
using Lifecycle.Contracts.Media;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;
using Lifecycle.Tests.Access;
using Lifecycle.Tests.Webhooks;
using Media.Tests;

namespace Lifecycle.Tests.Delivery;

/// <summary>Downloads, DASH and viewing figures, with Upload.Api and Streaming.Api over the media engine's real output.</summary>
public sealed partial class DeliveryTests(AllApis apis) : IClassFixture<AllApis>, IAsyncLifetime
{
    /// <summary>Two renditions with B-frames, and two audio tracks, in three segments.</summary>
    private static readonly Lazy<Task<Published>> _lecture = new(async () =>
        await Pipeline.RunAsync(
            await Sources.MakeAsync(
                "two-languages",
                "mkv",
                [
                    .. Sources.Inputs(Sources.Picture("10", 6, size: "320x180"), Sources.Sine(6)),
                    .. "-map 0 -map 1 -map 1 -c:v mpeg4 -c:a flac -metadata:s:a:0 language=eng -metadata:s:a:1 language=deu".Split(' '),
                ]
            ),
            Pipeline.Quick with
            {
                SegmentSeconds = 2,
            }
        )
    );

    private TestAccount _owner = null!;
    private Uri _streaming = null!;

    public async ValueTask InitializeAsync() =>
        (_owner, _streaming) = (await TestAccount.RegisterAsync(apis.Host, Ct), (await apis.GetAsync("Streaming.Api")).Address);

    public ValueTask DisposeAsync() => default;

    /// <summary>Makes a READY video whose objects are those of a finished run.</summary>
    private async Task<Guid> PublishAsync(string visibility, Published? media = null, int version = 1)
    {
        var id = await apis.Store.UploadedAsync(_owner.Id, name: "../Vorlesung: ü?.MKV");
        var catalogue = (media ?? await _lecture.Value).Catalogue with { Version = version };
        var json = JsonSerializer.Serialize(catalogue, MediaJson.Default.Catalogue);
        foreach (var (index, stored) in catalogue.Objects.Index())
        {
            var key = ObjectKeys.Output(id, version, 1, $"{index}");
            await apis.Store.Get<ObjectStore>().PutFileAsync(key, stored.Key, stored.ContentType, Ct);
            json = json.Replace(JsonSerializer.Serialize(stored.Key), $"\"{key}\"");
        }

        await apis.Store.ExecuteAsync(
            """
            with stored as (
                insert into video_versions (video_id, version, catalogue, conformance, media) values ($1, $2, $3::jsonb, '{}', '{}'))
            update videos set state = 'READY', version = $2, privacy = $4 where id = $1
            """,
            id,
            version,
            json,
            visibility
        );
        return id;
    }

    private async Task<string> TokenAsync(Guid id, object limits) =>
        (await _owner.Http.PostForJsonAsync($"/api/v1/videos/{id}/playback-tokens", limits)).Field("token");
}
