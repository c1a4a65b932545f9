using Lifecycle.Contracts.Webhooks;
using VideoPlatform.Management.OpenApi;
using static VideoPlatform.Management.OpenApi.BodyDoc;

namespace VideoPlatform.Management.Webhooks;

public static class WebhookDocs
{
    private const string Request = """
        {"url":"https://your-app.example/webhooks",
         "events":{"job_started":true,"job_completed":true,"job_failed":true,"job_progress":false,"video_uploaded":true},
         "secret":"your-webhook-secret"}
        """;

    private static readonly string _events = string.Join(
        ',',
        WebhookEvents.Keys.Select(key =>
            $"\"{key}\":{(key is "job_progress" || key.StartsWith("video_r", StringComparison.Ordinal) ? "false" : "true")}"
        )
    );

    private static readonly string _webhook = $$"""
        {"id":"{{Example.Webhook}}","url":"https://your-app.example/webhooks","events":{{{_events}}},"is_active":true,
         "created_at":"2025-01-17T10:00:00Z"}
        """;

    private const string Delivery = $$"""
        "id":"{{Example.Delivery}}","webhook_id":"{{Example.Webhook}}","event":"job.completed","created_at":"2025-01-17T10:30:00Z"
        """;

    private const string Pending = $$"""{{{Delivery}},"status":"pending","attempt_count":0,"next_attempt_at":"2025-01-17T10:30:00Z"}""";

    private const string Delivered =
        $$"""{{Delivery}},"status":"delivered","attempt_count":1,"ended_at":"2025-01-17T10:30:01Z","response_status":200""";

    public static FeatureDoc Feature { get; } =
        new(
            "Webhooks",
            "Webhooks that notify an account of events, and their deliveries.",
            [
                new(
                    "POST",
                    "/api/v1/webhooks",
                    "createWebhook",
                    "Create a webhook",
                    new(
                        201,
                        "The webhook. If the request contains no secret, only this response contains the generated one.",
                        Json<WebhookBody>(_webhook)
                    )
                )
                {
                    Request = Json<WebhookRequest>(Request),
                    Problems = [Problems.InvalidField, Problems.TooManyWebhooks],
                },
                new(
                    "GET",
                    "/api/v1/webhooks",
                    "listWebhooks",
                    "List the account's webhooks",
                    new(200, "All of them.", Json<WebhooksBody>($$"""{"webhooks":[{{_webhook}}]}"""))
                )
                {
                    Parameters = [Parameters.Query("owner", "List the webhooks of this account (admins only).") with { Format = "uuid" }],
                    Problems = [Problems.UnknownUser],
                },
                new(
                    "GET",
                    "/api/v1/webhooks/{webhookId}",
                    "getWebhook",
                    "A webhook",
                    new(200, "The webhook.", Json<WebhookBody>(_webhook))
                ),
                new(
                    "PATCH",
                    "/api/v1/webhooks/{webhookId}",
                    "changeWebhook",
                    "Change the fields that the body contains",
                    new(200, "The updated webhook.", Json<WebhookBody>(_webhook))
                )
                {
                    Request = Json<WebhookRequest>("""{"events":{"job_progress":false},"is_active":true}"""),
                    Problems = [Problems.InvalidField],
                },
                new(
                    "PUT",
                    "/api/v1/webhooks/{webhookId}",
                    "replaceWebhook",
                    "Replace a webhook; an absent secret is kept",
                    new(200, "The updated webhook.", Json<WebhookBody>(_webhook))
                )
                {
                    Request = Json<WebhookRequest>(Request),
                    Problems = [Problems.InvalidField],
                },
                new(
                    "DELETE",
                    "/api/v1/webhooks/{webhookId}",
                    "deleteWebhook",
                    "Delete a webhook",
                    new(204, "Deleted, with its deliveries.")
                ),
                new(
                    "POST",
                    "/api/v1/webhooks/{webhookId}/test",
                    "testWebhook",
                    "Send a webhook.test event, even to a disabled webhook",
                    new(202, "The delivery.", Json<DeliveryBody>(Pending.Replace("job.completed", WebhookEvents.Test)))
                ),
                new(
                    "GET",
                    "/api/v1/webhooks/{webhookId}/deliveries",
                    "listDeliveries",
                    "List a webhook's deliveries",
                    new(200, "A page of deliveries.", Json<DeliveriesBody>($$"""{"deliveries":[{{{Delivered}}}],{{Example.Next}}}"""))
                )
                {
                    Parameters =
                    [
                        Parameters.Query("status", "Only deliveries with this status.", [.. DeliveryLifecycle.Table.Names]),
                        .. Parameters.Paging,
                    ],
                    Problems = [Problems.InvalidField],
                },
                new(
                    "GET",
                    "/api/v1/webhooks/{webhookId}/deliveries/{deliveryId}",
                    "getDelivery",
                    "A delivery, with its payload and attempts",
                    new(
                        200,
                        "The delivery.",
                        Json<DeliveryBody>(
                            $$"""
                            {{{Delivered}},"payload":{{WebhookEventDocs.JobCompleted}},
                             "attempts":[{"at":"2025-01-17T10:30:01Z","response_status":200,"latency_ms":42}]}
                            """
                        )
                    )
                ),
                new(
                    "POST",
                    "/api/v1/webhooks/{webhookId}/deliveries/{deliveryId}/replay",
                    "replayDelivery",
                    "Send a delivery again",
                    new(202, "The delivery.", Json<DeliveryBody>(Pending))
                )
                {
                    Problems = [Problems.StateConflict],
                },
            ]
        )
        {
            Events = WebhookEventDocs.All,
        };
}
