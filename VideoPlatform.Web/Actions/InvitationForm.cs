using System.Text;
using Lifecycle.Contracts.Addresses;
using Microsoft.AspNetCore.Mvc;
using VideoPlatform.Web.Api;

namespace VideoPlatform.Web.Actions;

/// <summary><c>POST /web/invitations</c>: invites the addresses that an admin has typed or pasted.</summary>
internal static class InvitationForm
{
    /// <summary>The API's limit for one request.</summary>
    public const int MaxAddresses = 200;

    public static async Task<IResult> InviteAsync(HttpContext context, PlatformApi api, [FromForm] string email, [FromForm] string role)
    {
        IReadOnlyList<ListedAddress> lines;
        try
        {
            lines = AddressList.Read(Encoding.UTF8.GetBytes(email));
        }
        catch (FormatException unreadable)
        {
            return context.Fail(context.Say(unreadable.Message));
        }

        // This form has no preview, so it sends nothing while a line is ambiguous.
        if (lines.FirstOrDefault(IsUnclear) is { Cause: { } cause } unclear)
        {
            return context.Fail(context.Say("Line {0}: {1}", unclear.Line, context.Say(cause)));
        }

        // A line without an address is sent too, so that it is reported with the other refusals.
        List<string> addresses = [.. from line in lines where line.Skipped is null or "invalid" select line.Text];
        if (addresses.Count is 0 or > MaxAddresses)
        {
            return context.Fail(context.Say("Enter between 1 and {0} addresses.", MaxAddresses));
        }

        var results = await api.Client.InviteManyAsync(addresses, role, context.RequestAborted);
        var invited = results.Where(result => result.Url is not null).ToList();
        var refusals = results.Except(invited).Select(result => Refusal(context, result)).ToList();
        if (invited.Count == 0)
        {
            return context.Fail(string.Join(' ', refusals.Take(5)));
        }

        // With tabs, the list can be pasted into a spreadsheet for a mail merge.
        var message = results is [{ Url: { } only }]
            ? context.Absolute(only)
            : string.Join('\n', refusals.Concat(invited.Select(result => AddressList.RowOf(result.Email!, context.Absolute(result.Url!)))));
        var title = results is [var one]
            ? context.Say("Invitation link for {0}", one.Email)
            : context.Say("Invitation links for {0} of {1} addresses", invited.Count, results.Count);
        var note = context.Say("A link creates the account for its address, so give it only to that person.");

        // Without the page's script, a message goes through a cookie, which has no room for a list.
        return context.Request.Headers.Accept.ToString().Contains("application/json")
                ? Results.Json(
                    new
                    {
                        message,
                        title,
                        note,
                    }
                )
            : results.Count == 1 ? context.Give(message)
            : Results.Text($"{title}\n{note}\n\n{message}");
    }

    /// <summary>The API would take an address with a bullet before it. One such as admin@localhost is meant.</summary>
    private static bool IsUnclear(ListedAddress line) =>
        line.Cause is ListCauses.NoAddress
            ? EmailAddress.IsValid(line.Text) && line.Text.Split('@')[^1].Contains('.')
            : line.Cause is not null;

    private static string Refusal(HttpContext context, InvitationOutcome result) =>
        result.Status switch
        {
            StatusCodes.Status409Conflict => context.Say("{0} already has an account.", result.Email),
            StatusCodes.Status403Forbidden => context.Say("{0} is not allowed to register here.", result.Email),
            _ => context.Say("“{0}” is not an email address.", result.Email),
        };
}
