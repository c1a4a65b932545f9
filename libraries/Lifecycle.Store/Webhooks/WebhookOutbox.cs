using System.Diagnostics;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Lifecycle.Store.Descriptions;

namespace Lifecycle.Store.Webhooks;

/// <summary>
/// Writes deliveries in the transaction of the change that they report, one for each of the owner's active webhooks that subscribes to it.
/// So every committed change is reported, even after a crash.
/// </summary>
public static class WebhookOutbox
{
    /// <summary>The condition for a subscribed webhook <c>w</c>. $2 is the event's key.</summary>
    internal const string Listens = "w.is_active and (w.events ->> $2)::boolean";

    /// <summary>Notifies an account's webhooks.</summary>
    /// <param name="name">One of <see cref="WebhookEvents"/>.</param>
    public static Task PublishAsync<T>(
        LifecycleTransaction transaction,
        Guid ownerId,
        string name,
        T data,
        JsonTypeInfo<T> json,
        CancellationToken ct
    ) => WriteAsync(transaction, name, $"select {WebhooksOf("$1")}", [ownerId, WebhookEvents.KeyOf(name)], _ => data, json, null, ct);

    /// <summary>Reports one of the video events in <see cref="WebhookEvents"/>.</summary>
    internal static Task VideoChangedAsync(
        LifecycleTransaction transaction,
        Guid videoId,
        string name,
        VideoState state,
        string? traceParent,
        CancellationToken ct
    ) =>
        WriteAsync(
            transaction,
            name,
            $"""
            select v.file_name, v.source_bytes, v.failure_reason, v.title, v.metadata::text, {WebhooksOf("v.owner_id")}
            from videos v where v.id = $1
            """,
            [videoId, WebhookEvents.KeyOf(name)],
            row => new VideoEventData(
                videoId,
                row.GetNullable<string>(0),
                row.GetNullable<long?>(1),
                VideoLifecycle.StatusOf(state),
                row.GetNullable<string>(2),
                OwnerFields.TitleOf(row.GetNullable<string>(3), row.GetNullable<string>(0)),
                JsonNode.Parse(row.GetString(4))!.AsObject()
            ),
            WebhookJson.Default.VideoEventData,
            traceParent,
            ct
        );

    internal static async Task JobChangedAsync(
        LifecycleTransaction transaction,
        Guid jobId,
        JobTrigger trigger,
        string? traceParent,
        CancellationToken ct
    )
    {
        if (WebhookEvents.Of(trigger) is not { } name)
        {
            return;
        }

        // A start time from an earlier transaction means that a paused job is resuming.
        await WriteAsync(
            transaction,
            name,
            $"""
            select {JobEventRow.Columns}, {WebhooksOf("v.owner_id")}
            from jobs j join videos v on v.id = j.video_id where j.id = $1 and ($3 or j.started_at = now()) and j.sends_webhooks
            """,
            [jobId, WebhookEvents.KeyOf(name), name != WebhookEvents.JobStarted],
            JobEventRow.Map,
            WebhookJson.Default.JobEventData,
            traceParent,
            ct
        );
    }

    /// <summary>Reports one of the stream events in <see cref="WebhookEvents"/>.</summary>
    internal static Task StreamAsync(
        LifecycleTransaction transaction,
        string name,
        string streamId,
        StreamStatus status,
        string? reason,
        string? traceParent,
        CancellationToken ct
    ) =>
        WriteAsync(
            transaction,
            name,
            $"select s.title, s.video_id, {WebhooksOf("s.owner_id")} from streams s where s.id = $1",
            [streamId, WebhookEvents.KeyOf(name)],
            row => new StreamEventData(streamId, row.GetString(0), StreamLifecycle.Table.NameOf(status), reason, row.GetGuid(1)),
            WebhookJson.Default.StreamEventData,
            traceParent,
            ct
        );

    /// <summary>Alerts the operators through all subscribed webhooks of admins.</summary>
    internal static Task AlertAsync(LifecycleTransaction transaction, SystemAlertData alert, string? traceParent, CancellationToken ct) =>
        WriteAsync(
            transaction,
            WebhookEvents.SystemAlert,
            $"""
            select now(), array(
                select w.id from webhooks w join users u on u.id = w.owner_id where u.role = $1 and u.closed_at is null and {Listens})
            """,
            ["admin", WebhookEvents.KeyOf(WebhookEvents.SystemAlert)],
            _ => alert,
            WebhookJson.Default.SystemAlertData,
            traceParent,
            ct
        );

    /// <summary>SQL: the time, and the ids of an owner's subscribed webhooks.</summary>
    private static string WebhooksOf(string owner) => $"now(), array(select w.id from webhooks w where w.owner_id = {owner} and {Listens})";

    /// <summary>Writes rows only for webhooks that still exist, because a concurrent deletion must not make the transition fail.</summary>
    /// <param name="sql">Selects what <paramref name="map"/> reads, and last the two columns of <see cref="WebhooksOf"/>.</param>
    private static async Task WriteAsync<T>(
        LifecycleTransaction transaction,
        string name,
        string sql,
        object?[] parameters,
        Func<NpgsqlDataReader, T> map,
        JsonTypeInfo<T> json,
        string? traceParent,
        CancellationToken ct
    )
    {
        var found = await transaction.Connection.FirstAsync(
            sql,
            parameters,
            row => new Found<T>(map(row), row.GetDateTime(row.FieldCount - 2), row.GetFieldValue<Guid[]>(row.FieldCount - 1)),
            ct
        );
        if (found is not { Webhooks.Length: > 0 })
        {
            return;
        }

        await transaction.Connection.ExecuteAsync(
            """
            insert into webhook_deliveries (id, webhook_id, event, payload, trace_parent) select d.id, w.id, $3, $4, $5
            from unnest($1::uuid[], $2::uuid[]) as d (id, webhook_id) join webhooks w on w.id = d.webhook_id for key share of w
            """,
            [
                found.Webhooks.Select(_ => OrderedIds.Next()).ToArray(),
                found.Webhooks,
                name,
                WebhookPayload.Of(name, found.At, found.Data, json),
                Activity.Current?.Id ?? traceParent,
            ],
            ct
        );
        transaction.WakeWebhooks();
    }

    private sealed record Found<T>(T Data, DateTime At, Guid[] Webhooks);
}
