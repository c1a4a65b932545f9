using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Web.Api;
using VideoPlatform.Web.Sessions;

namespace VideoPlatform.Web.Actions;

/// <summary>The forms of the page for the second factor, and those that lead to it.</summary>
internal static class SecondFactorActions
{
    private const string Section = "/account#second-factor";

    public static void MapSecondFactorActions(this RouteGroupBuilder web)
    {
        web.MapPost("/code/check", CheckAsync);
        web.MapPost("/code/done", (HttpContext context) =>
        {
            var next = CodeStep.Read(context)?.Next;
            CodeStep.Forget(context);
            return context.Done("Saved.", ActionResults.LocalOr(next, "/"));
        });
        web.MapPost("/code/cancel", (HttpContext context) =>
        {
            CodeStep.Forget(context); // or the next person at this computer could finish the step
            return context.Continue(context.Account() is null ? "/sign-in" : "/account");
        });
        var own = web.MapGroup("").RequireAuthorization();
        own.MapPost("/account/totp", async (HttpContext context, PlatformApi api, IFormCollection form) =>
            Show(context, new(Section) { Setup = await api.Client.BeginTotpAsync(form["password"], context.RequestAborted) })
        );
        own.MapPost("/account/totp/codes", async (HttpContext context, PlatformApi api, IFormCollection form) =>
        {
            var codes = await api.Client.ReplaceRecoveryCodesAsync(form["password"], context.RequestAborted);
            return Show(context, new(Section) { RecoveryCodes = codes.RecoveryCodes });
        });
        own.MapPost("/account/totp/remove", async (HttpContext context, PlatformApi api, IFormCollection form) =>
        {
            await api.Client.RemoveTotpAsync(form["password"], context.RequestAborted);
            return context.Done("The second factor was removed.", "/account");
        });
        own.MapPost("/users/{id:guid}/totp/reset", async (HttpContext context, PlatformApi api, Guid id) =>
        {
            await api.Client.ResetTotpAsync(id, context.RequestAborted);
            return context.Done("The second factor was removed.");
        });
    }

    /// <summary>Begins the session, or leads to the second factor if the API asks for it.</summary>
    /// <param name="message">Says what the form has done.</param>
    public static async Task<IResult> SignInAsync(this HttpContext context, string path, object proof, string? next, string? message = null)
    {
        var api = context.RequestServices.GetRequiredService<PlatformApi>();
        try
        {
            return context.SignIn(await api.SendAsync<LoginAnswer>(HttpMethod.Post, path, proof), next, message);
        }
        catch (VideoPlatformException refusal) when (refusal is { Code: "code-required", Challenge: { } challenge })
        {
            return Show(context, new(next ?? (message is null ? null : Section)) { Challenge = challenge, Notice = message });
        }
        catch (VideoPlatformException refusal) when (refusal.Challenge is { } challenge)
        {
            return Show(
                context,
                new(next) { Setup = await api.Client.EnrollTotpAsync(challenge, context.RequestAborted), IsRequired = true }
            );
        }
    }

    private static async Task<IResult> CheckAsync(HttpContext context, PlatformApi api, [FromForm] string code, [FromForm] string? keys)
    {
        var (client, ct) = (api.Client, context.RequestAborted);
        switch (CodeStep.Read(context))
        {
            case { Challenge: { } challenge } step:
                return context.SignIn(await client.FinishLoginAsync(challenge, code, ct: ct), step.Next);
            case { Setup: { } setup, IsRequired: true } step:
                var login = await client.FinishLoginAsync(setup.Challenge, code, keys is not null, ct);
                SessionCookie.Write(context, login.Token);
                return Show(context, new(step.Next) { RecoveryCodes = login.RecoveryCodes });
            case { Setup: { } setup } step:
                var codes = await client.ConfirmTotpAsync(setup.Challenge, code, keys is not null, ct);
                return Show(context, new(step.Next) { RecoveryCodes = codes.RecoveryCodes });
            default:
                return context.Fail("This step has expired. Start again.");
        }
    }

    /// <summary>The query makes a browser load the page again.</summary>
    private static IResult Show(HttpContext context, CodeStep step)
    {
        step.Keep(context);
        return context.Continue(step.RecoveryCodes is null ? CodeStep.Page : $"{CodeStep.Page}?codes");
    }
}
