using System.Net;
using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Web.Api;

namespace VideoPlatform.Web.Actions;

internal static class WebhookActions
{
    public static void MapWebhookActions(this RouteGroupBuilder own)
    {
        own.MapPost("/webhooks", async (HttpContext context, PlatformApi api, IFormCollection form, CancellationToken ct) =>
        {
            var events = form["events"].OfType<string>().Distinct().ToDictionary(name => name, _ => true);
            return events.Count == 0
                ? throw new VideoPlatformException(HttpStatusCode.BadRequest, context.Say("Choose at least one event."))
                : context.Give((await api.Client.CreateWebhookAsync(new($"{form["url"]}".Trim(), events), ct)).Secret!);
        });
        own.MapPost("/webhooks/{id:guid}", async (HttpContext context, PlatformApi api, Guid id, [FromForm] bool active) =>
        {
            await api.Client.UpdateWebhookAsync(id, new(IsActive: active), context.RequestAborted);
            return context.Done("Saved.");
        });
        own.MapPost("/webhooks/{id:guid}/delete", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            await api.Client.DeleteWebhookAsync(id, context.RequestAborted);
            return context.Done("Deleted.", "/webhooks");
        });
        own.MapPost("/webhooks/{id:guid}/test", async (HttpContext context, PlatformApi api, Guid id) =>
            Show(context, id, await api.Client.TestWebhookAsync(id, context.RequestAborted))
        );
        own.MapPost("/webhooks/{id:guid}/replay/{delivery:guid}", async (HttpContext context, PlatformApi api, Guid id, Guid delivery) =>
            Show(context, id, await api.Client.ReplayDeliveryAsync(id, delivery, context.RequestAborted))
        );
    }

    private static IResult Show(HttpContext context, Guid id, DeliveryInfo delivery) =>
        context.Done("It is being sent.", $"/webhooks/{id}?delivery={delivery.Id}");
}
