using Lifecycle.Contracts.Webhooks;

namespace VideoPlatform.Management.Webhooks;

/// <summary>Routes that list, replay and test a webhook's deliveries.</summary>
internal static class DeliveryRoutes
{
    private const string DeliveryExample = $$"""
        "id":"{{Example.Delivery}}","webhook_id":"{{Example.Webhook}}","event":"job.completed","created_at":"2025-01-17T10:30:00Z"
        """;

    private const string PendingExample =
        $$"""{{{DeliveryExample}},"status":"pending","attempt_count":0,"next_attempt_at":"2025-01-17T10:30:00Z"}""";

    private const string DeliveredExample =
        $$"""{{DeliveryExample}},"status":"delivered","attempt_count":1,"ended_at":"2025-01-17T10:30:01Z","response_status":200""";

    public static void MapDeliveries(this IEndpointRouteBuilder webhooks)
    {
        webhooks
            .MapPost("/{webhookId}/test", TestAsync)
            .Describe("testWebhook", "Send a webhook.test event, even to a disabled webhook")
            .Returns<DeliveryBody>(202, "The delivery.", PendingExample.Replace("job.completed", WebhookEvents.Test));
        webhooks
            .MapGet("/{webhookId}/deliveries", ListAsync)
            .Describe("listDeliveries", "List a webhook's deliveries")
            .Query("status", "Only deliveries with this status.", [.. DeliveryLifecycle.Table.Names])
            .Reads(Parameters.Paging)
            .Returns<DeliveriesBody>(200, "A page of deliveries.", $$"""{"deliveries":[{{{DeliveredExample}}}],{{Example.Next}}}""");
        webhooks
            .MapGet("/{webhookId}/deliveries/{deliveryId}", GetAsync)
            .Describe("getDelivery", "A delivery, with its payload and attempts")
            .Returns<DeliveryBody>(200, "The delivery.")
            .WithExample(
                $$"""
                {{{DeliveredExample}},"payload":{{WebhookEventDocs.JobCompleted}},
                 "attempts":[{"at":"2025-01-17T10:30:01Z","response_status":200,"latency_ms":42}]}
                """
            );
        webhooks
            .MapPost("/{webhookId}/deliveries/{deliveryId}/replay", ReplayAsync)
            .Describe("replayDelivery", "Send a delivery again")
            .Returns<DeliveryBody>(202, "The delivery.", PendingExample)
            .Fails(Problems.StateConflict);
    }

    /// <summary>Sends a test event, even to a disabled webhook, so that its receiver can be tested before it is enabled again.</summary>
    private static async Task<IResult> TestAsync(
        string webhookId,
        Caller caller,
        WebhookStore webhooks,
        DeliveryLog log,
        CancellationToken ct
    ) =>
        await WebhookRoutes.FindAsync(webhookId, caller, webhooks, ct) is { } webhook && await log.TestAsync(webhook.Id, ct) is { } delivery
            ? PlainJson.Answer(DeliveryBody.Of(delivery), WebhookBodyJson.Default.DeliveryBody, statusCode: Status202Accepted)
            : Problems.UnknownWebhook.ToResult();

    private static async Task<IResult> ListAsync(
        string webhookId,
        Caller caller,
        WebhookStore webhooks,
        DeliveryLog log,
        string? status,
        string? after,
        int? limit,
        CancellationToken ct
    )
    {
        if (await WebhookRoutes.FindAsync(webhookId, caller, webhooks, ct) is not { } webhook)
        {
            return Problems.UnknownWebhook.ToResult();
        }

        if (Page.Read(after, limit, out var page) is { } refusal)
        {
            return refusal;
        }

        var state = status is null ? null : DeliveryLifecycle.Table.Find(status);
        if (status is not null && state is null)
        {
            return Problems.InvalidField.ToResult($"status must be one of {string.Join(", ", DeliveryLifecycle.Table.Names)}.");
        }

        var (shown, next) = page.Cut(await log.ListAsync(webhook.Id, state, page.Below, page.Asked, ct), delivery => delivery.Id);
        return PlainJson.Answer(new DeliveriesBody([.. shown.Select(DeliveryBody.Of)], next), WebhookBodyJson.Default.DeliveriesBody);
    }

    private static async Task<IResult> GetAsync(
        string webhookId,
        string deliveryId,
        Caller caller,
        WebhookStore webhooks,
        DeliveryLog log,
        CancellationToken ct
    )
    {
        if (await WebhookRoutes.FindAsync(webhookId, caller, webhooks, ct) is not { } webhook)
        {
            return Problems.UnknownWebhook.ToResult();
        }

        if (
            !Guid.TryParseExact(deliveryId, "D", out var id)
            || await log.FindAsync(webhook.Id, id, ct) is not { } delivery
            || await log.DetailsAsync(id, ct) is not { } details
        )
        {
            return Problems.UnknownDelivery.ToResult();
        }

        return PlainJson.Answer(
            DeliveryBody.Of(delivery) with
            {
                Payload = JsonElement.Parse(details.Payload),
                Attempts = [.. details.Attempts.Select(AttemptBody.Of)],
            },
            WebhookBodyJson.Default.DeliveryBody
        );
    }

    private static async Task<IResult> ReplayAsync(
        string webhookId,
        string deliveryId,
        Caller caller,
        WebhookStore webhooks,
        DeliveryLog log,
        CancellationToken ct
    )
    {
        if (await WebhookRoutes.FindAsync(webhookId, caller, webhooks, ct) is not { } webhook)
        {
            return Problems.UnknownWebhook.ToResult();
        }

        if (!Guid.TryParseExact(deliveryId, "D", out var id) || await log.FindAsync(webhook.Id, id, ct) is not { } delivery)
        {
            return Problems.UnknownDelivery.ToResult();
        }

        if (!webhook.IsActive && delivery.Event != WebhookEvents.Test)
        {
            return new ProblemResult(Problems.StateConflict, "The webhook is disabled. Set is_active to true first.", state: "inactive");
        }

        return await log.ReplayAsync(webhook.Id, id, ct) switch
        {
            TransitionOutcome.Moved when await log.FindAsync(webhook.Id, id, ct) is { } again => PlainJson.Answer(
                DeliveryBody.Of(again),
                WebhookBodyJson.Default.DeliveryBody,
                statusCode: Status202Accepted
            ),
            TransitionOutcome.NotAllowed => new ProblemResult(
                Problems.StateConflict,
                "The delivery was replaced by later progress and cannot be sent again.",
                state: DeliveryLifecycle.Table.NameOf(delivery.State),
                allowed: []
            ),
            _ => Problems.UnknownDelivery.ToResult(),
        };
    }
}
