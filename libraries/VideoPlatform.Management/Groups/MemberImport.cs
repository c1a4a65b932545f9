using Lifecycle.Contracts.Addresses;
using Lifecycle.Store.Limiting;
using VideoPlatform.Management.Offers;

namespace VideoPlatform.Management.Groups;

/// <summary>Adds the people of a class list to a group, or shows whom it would add.</summary>
internal sealed class MemberImport(
    MemberStore members,
    OfferLinks links,
    RateBuckets buckets,
    RateLimitMetrics metrics,
    RegistrationRule registration
)
{
    private const string Ready = "ready";
    private const int AddressesPerToken = 20;
    private const int TokensPerDay = 250;

    /// <summary>A manager sees that a verified address has become a member, so the number of guesses is limited.</summary>
    private static readonly RateLimit _perManager = new("members", (double)TokensPerDay / TimeSpan.SecondsPerDay, TokensPerDay);

    /// <summary>Looks at no account, so a preview reveals nothing and costs no guesses.</summary>
    public async Task<IResult> PreviewAsync(MemberListRequest request, CancellationToken ct) =>
        await RefuseAsync(request, ct) ?? PlainJson.Answer(await ReadAsync(request, ct), GroupJson.Default.MemberPreviewBody);

    public async Task<IResult> AddAsync(GroupEditor editor, MemberListRequest request, CancellationToken ct)
    {
        if (await RefuseAsync(request, ct) is { } refusal)
        {
            return refusal;
        }

        var read = await ReadAsync(request, ct);
        if (read.Refusal is not null)
        {
            return Problems.InvalidField.ToResult(read.Refusal);
        }

        bool? asViewers = request.AccountRole is { } chosen ? chosen == Role.Viewer.Name() : null;
        var people = read
            .Lines.Where(line => line.Outcome == Ready)
            .Select(line => new ListedPerson(line.Text, line.Name, asViewers))
            .ToList();
        if (!editor.IsAdmin && await RefuseTooManyAsync($"members {editor.UserId}", people.Count, ct) is { } limited)
        {
            return limited;
        }

        var (outcome, added) = await members.AddAsync(editor, people, request.MemberRole!, ct);
        return GroupAccess.RefusalOf(outcome)
            ?? PlainJson.Answer(
                new MemberLinesBody([.. read.Lines.Select(line => line.Outcome == Ready ? WithOutcome(line, added[line.Text]) : line)]),
                GroupJson.Default.MemberLinesBody
            );
    }

    private static async Task<MemberPreviewBody> ReadAsync(MemberListRequest request, CancellationToken ct)
    {
        using MemoryStream body = new();
        await request.Http.Body.CopyToAsync(body, ct); // the server limits bodies to 1 MB
        var (file, read) = (body.ToArray(), new MemberPreviewBody([], [], null, [], null));
        try
        {
            var workbook = Workbook.TryRead(file);
            read = read with { Sheets = workbook?.Sheets ?? [] };
            AddressList list = new(workbook?.RowsOf(request.Sheet) ?? Sheet.RowsOf(file, request.NamesColumn), request.Column);
            read = read with
            {
                Columns = [.. list.Columns.Select(each => new ListColumnBody(each.Name, each.Example, each.HasAddresses))],
                Column = list.Column,
            };
            var lines = list.Read(request.NameColumn, request.SurnameColumn);
            return read with
            {
                Lines =
                [
                    .. lines.Select(each => new MemberLineBody(each.Line, each.Text, each.Skipped ?? Ready, null, each.Name, each.Cause)),
                ],
            };
        }
        catch (FormatException exception)
        {
            return read with { Refusal = exception.Message };
        }
    }

    private async Task<ProblemResult?> RefuseAsync(MemberListRequest request, CancellationToken ct) =>
        request switch
        {
            _ when request.Http.HasJsonContentType()
                    || request.Http.ContentType?.StartsWith("multipart/", StringComparison.OrdinalIgnoreCase) == true =>
                Problems.UnsupportedMediaType.ToResult("Send the addresses or the file as the body, as text/plain or text/csv."),
            { MemberRole: null } => GroupAccess.NoRole,
            { AccountRole: not (null or "viewer" or "user") } => Problems.InvalidField.ToResult("account_role must be viewer or user."),
            { AccountRole: "user" } when await registration.GetAsync(ct) != RegistrationMode.Open => Problems.RegistrationClosed.ToResult(
                "Registration is restricted, so new accounts can only watch. An admin can change their role later."
            ),
            _ => null,
        };

    private MemberLineBody WithOutcome(MemberLineBody line, AddedAddress added) =>
        added.Offer is { } offer
            ? line with
            {
                Outcome = "offered",
                Url = links.BodyOf(offer).Url,
            }
            : line with
            {
                Outcome = added.WasMember ? "already_member" : "added",
            };

    private async Task<ProblemResult?> RefuseTooManyAsync(string key, int addresses, CancellationToken ct)
    {
        // The whole list is one token of a coarser limit on the same bucket, so a refused list costs nothing.
        var tokens = Math.Max(1, (addresses + AddressesPerToken - 1) / AddressesPerToken);
        var decision = await buckets.TakeAsync(key, new(_perManager.Policy, _perManager.PerSecond / tokens, TokensPerDay / tokens), ct);
        if (decision.Admitted)
        {
            return null;
        }

        metrics.Refused(_perManager.Policy);
        return Problems.TooManyRequests.ToResult(
            "You have added too many addresses today. Try again later, or ask an admin.",
            decision.RetryAfterSeconds
        );
    }
}
