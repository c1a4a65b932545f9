using Lifecycle.Contracts.Webhooks;

namespace VideoPlatform.Management.Webhooks;

/// <summary>Routes of <c>/api/v1/webhooks</c>. Other accounts' webhooks are answered with 404. A generated secret is shown once.</summary>
internal static class WebhookRoutes
{
    private const string RequestExample = """
        {"url":"https://your-app.example/webhooks",
         "events":{"job_started":true,"job_completed":true,"job_failed":true,"job_progress":false,"video_uploaded":true},
         "secret":"your-webhook-secret"}
        """;

    private static readonly string _eventsExample = string.Join(
        ',',
        WebhookEvents.Keys.Select(key =>
            $"\"{key}\":{(key is "job_progress" || key.StartsWith("video_r", StringComparison.Ordinal) ? "false" : "true")}"
        )
    );

    private static readonly string _webhookExample = $$"""
        {"id":"{{Example.Webhook}}","url":"https://your-app.example/webhooks","events":{{{_eventsExample}}},"is_active":true,
         "created_at":"2025-01-17T10:00:00Z"}
        """;

    private const int MaxUrl = 2048;

    private const int MaxSecret = 256;

    public static void MapWebhooks(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged("Webhooks", "Webhooks that notify an account of events, and their deliveries.");
        var webhooks = routes.MapGroup("/api/v1/webhooks").RequireAuthorization();
        webhooks
            .MapPost("/", CreateAsync)
            .Describe("createWebhook", "Create a webhook")
            .Takes<WebhookRequest>(RequestExample)
            .Returns<WebhookBody>(201, "The webhook. If the request contains no secret, only this response contains the generated one.")
            .WithExample(_webhookExample)
            .Fails(Problems.TooManyWebhooks);
        webhooks
            .MapGet("/", ListAsync)
            .Describe("listWebhooks", "List the account's webhooks")
            .Query<Guid>("owner", "List the webhooks of this account (admins only).")
            .Returns<WebhooksBody>(200, "All of them.", $$"""{"webhooks":[{{_webhookExample}}]}""")
            .Fails(Problems.UnknownUser);
        webhooks
            .MapGet("/{webhookId}", GetAsync)
            .Describe("getWebhook", "A webhook")
            .Returns<WebhookBody>(200, "The webhook.", _webhookExample);
        webhooks
            .MapPatch("/{webhookId}", ChangeAsync)
            .Describe("changeWebhook", "Change the fields that the body contains")
            .Takes<WebhookRequest>("""{"events":{"job_progress":false},"is_active":true}""")
            .Returns<WebhookBody>(200, "The updated webhook.", _webhookExample);
        webhooks
            .MapPut("/{webhookId}", ReplaceAsync)
            .Describe("replaceWebhook", "Replace a webhook; an absent secret is kept")
            .Takes<WebhookRequest>(RequestExample)
            .Returns<WebhookBody>(200, "The updated webhook.", _webhookExample);
        webhooks
            .MapDelete("/{webhookId}", DeleteAsync)
            .Describe("deleteWebhook", "Delete a webhook")
            .Returns(204, "Deleted, with its deliveries.");
        webhooks.MapDeliveries();
    }

    /// <returns>The webhook, or <see langword="null"/> if it is unknown or not the caller's.</returns>
    internal static async Task<Webhook?> FindAsync(string webhookId, Caller caller, WebhookStore webhooks, CancellationToken ct) =>
        Guid.TryParseExact(webhookId, "D", out var id) && await webhooks.FindAsync(id, ct) is { } webhook && caller.MayUse(webhook.OwnerId)
            ? webhook
            : null;

    private static async Task<IResult> CreateAsync(
        Caller caller,
        WebhookRequest request,
        WebhookStore webhooks,
        WebhookSecrets secrets,
        WebhookTargets targets,
        CancellationToken ct
    )
    {
        if (RefuseIncomplete(request, targets) is { } refusal)
        {
            return refusal;
        }

        var id = Guid.CreateVersion7();
        var secret = request.Secret ?? WebhookSecrets.New();
        var events = AllOf(request.Events!);
        if (await webhooks.CreateAsync(id, caller.UserId, request.Url!, events, secrets.Encrypt(id, secret), ct) is not { } webhook)
        {
            return Problems.TooManyWebhooks.ToResult($"An account can have at most {WebhookStore.MaxPerUser} webhooks. Delete one first.");
        }

        if (request.IsActive == false)
        {
            webhook = await webhooks.ChangeAsync(id, new(null, null, null, false), ct) ?? webhook;
        }

        return PlainJson.Answer(
            WebhookBody.Of(webhook, request.Secret is null ? secret : null),
            WebhookBodyJson.Default.WebhookBody,
            statusCode: Status201Created
        );
    }

    /// <param name="owner">Another account's id, for admins only.</param>
    private static async Task<IResult> ListAsync(Caller caller, WebhookStore webhooks, string? owner, CancellationToken ct)
    {
        var ownerId = caller.UserId;
        if (owner is not null && (!Guid.TryParseExact(owner, "D", out ownerId) || !caller.MayUse(ownerId)))
        {
            return Problems.UnknownUser.ToResult();
        }

        return PlainJson.Answer(
            new WebhooksBody([.. (await webhooks.ListAsync(ownerId, ct)).Select(webhook => WebhookBody.Of(webhook))]),
            WebhookBodyJson.Default.WebhooksBody
        );
    }

    private static async Task<IResult> GetAsync(string webhookId, Caller caller, WebhookStore webhooks, CancellationToken ct) =>
        Answer(await FindAsync(webhookId, caller, webhooks, ct));

    /// <summary>Changes only the fields and the events that the body contains.</summary>
    private static async Task<IResult> ChangeAsync(
        string webhookId,
        Caller caller,
        WebhookRequest request,
        WebhookStore webhooks,
        WebhookSecrets secrets,
        WebhookTargets targets,
        CancellationToken ct
    )
    {
        if (Refuse(request, targets) is { } refusal)
        {
            return refusal;
        }

        if (await FindAsync(webhookId, caller, webhooks, ct) is not { } webhook)
        {
            return Problems.UnknownWebhook.ToResult();
        }

        var secret = request.Secret is null ? null : secrets.Encrypt(webhook.Id, request.Secret);
        return Answer(await webhooks.ChangeAsync(webhook.Id, new(request.Url, request.Events, secret, request.IsActive), ct));
    }

    /// <summary>Replaces the webhook. An absent secret is kept, because clients cannot read it to send it again.</summary>
    private static async Task<IResult> ReplaceAsync(
        string webhookId,
        Caller caller,
        WebhookRequest request,
        WebhookStore webhooks,
        WebhookSecrets secrets,
        WebhookTargets targets,
        CancellationToken ct
    ) =>
        RefuseIncomplete(request, targets)
        ?? await ChangeAsync(
            webhookId,
            caller,
            request with
            {
                Events = AllOf(request.Events!),
                IsActive = request.IsActive ?? true,
            },
            webhooks,
            secrets,
            targets,
            ct
        );

    private static async Task<IResult> DeleteAsync(string webhookId, Caller caller, WebhookStore webhooks, CancellationToken ct) =>
        await FindAsync(webhookId, caller, webhooks, ct) is { } webhook && await webhooks.DeleteAsync(webhook.Id, ct)
            ? TypedResults.NoContent()
            : Problems.UnknownWebhook.ToResult();

    private static IResult Answer(Webhook? webhook) =>
        webhook is null
            ? Problems.UnknownWebhook.ToResult()
            : PlainJson.Answer(WebhookBody.Of(webhook), WebhookBodyJson.Default.WebhookBody);

    /// <summary>Adds the events that a complete body does not contain. They are off.</summary>
    private static Dictionary<string, bool> AllOf(Dictionary<string, bool> events) =>
        WebhookEvents.Keys.ToDictionary(key => key, key => events.GetValueOrDefault(key));

    /// <summary>Validates a body that must be complete.</summary>
    private static ProblemResult? RefuseIncomplete(WebhookRequest request, WebhookTargets targets) =>
        Refuse(request, targets)
        ?? (request is { Url: not null, Events: not null } ? null : Problems.InvalidField.ToResult("url and events are required."));

    private static ProblemResult? Refuse(WebhookRequest request, WebhookTargets targets)
    {
        if (request.Url is { } url && !IsTarget(url))
        {
            return Problems.InvalidField.ToResult(
                $"url must be an absolute http or https URL without user and password, with at most {MaxUrl} characters."
            );
        }

        if (request.Url is { } address && targets.Refuses(new Uri(address).DnsSafeHost))
        {
            return Problems.InvalidField.ToResult(
                "url contains an address that is not public. The platform's operator can allow the host with webhooks:allowedHosts."
            );
        }

        return request.Secret is null or { Length: > 0 and <= MaxSecret }
            ? null
            : Problems.InvalidField.ToResult($"secret must have 1 to {MaxSecret} characters.");
    }

    /// <summary>Checks only the form of the URL. The host's addresses can change, so they are checked at every connection.</summary>
    private static bool IsTarget(string url) =>
        url.Length <= MaxUrl
        && !url.Any(char.IsControl)
        && Uri.TryCreate(url, UriKind.Absolute, out var uri)
        && (uri.Scheme == Uri.UriSchemeHttp || uri.Scheme == Uri.UriSchemeHttps)
        && uri.UserInfo.Length == 0
        && uri.Host.Length > 0;
}
