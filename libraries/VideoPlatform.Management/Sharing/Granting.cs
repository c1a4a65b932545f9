using Lifecycle.Contracts.Addresses;
using VideoPlatform.Management.Offers;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Sharing;

/// <summary>Lets a request read and change grants and pending offers as one list.</summary>
internal sealed record Granting(Caller Caller, HttpRequest Request, GrantStore Grants, GrantList List, OfferStore Offers, OfferLinks Links)
{
    public async Task<List<GrantEntry>> EntriesAsync(GrantTarget target, CancellationToken ct)
    {
        var offers = await Offers.ListAsync(target.ForOffers, null, GrantStore.MaxPerTarget, ct);
        return [.. await List.ListAsync(target, ct), .. offers.Reverse().Select(EntryOf)];
    }

    public async Task<(GrantOutcome, GrantEntry?)> ToIdAsync(GrantTarget target, Guid id, GrantRole role, CancellationToken ct) =>
        await Offers.FindAsync(id, ct) is { } offer && offer.Target == target.ForOffers
            ? await OfferAsync(target, offer.Email, role, offer.CreatedBy, ct)
            : await Grants.PutAsync(target, id, role, null, ct);

    public async Task<(GrantOutcome, GrantEntry?)> ToAddressAsync(GrantTarget target, string email, GrantRole role, CancellationToken ct) =>
        await List.FindAccountAsync(target, email, ct) is { } id
            ? await Grants.PutAsync(target, id, role, EmailAddress.Clean(email), ct)
            : await OfferAsync(target, email, role, Caller.UserId, ct);

    public async Task<bool> RemoveAsync(GrantTarget target, Guid id, CancellationToken ct) =>
        await Grants.RevokeAsync(target, id, ct) || await Offers.WithdrawAsync(target.ForOffers, id, ct);

    private async Task<(GrantOutcome, GrantEntry?)> OfferAsync(
        GrantTarget target,
        string email,
        GrantRole role,
        Guid by,
        CancellationToken ct
    )
    {
        var (outcome, offer) = await Grants.OfferAsync(target, email, role, by, Links.SendsMail, ct);
        return (outcome, offer is null ? null : EntryOf(offer));
    }

    /// <summary>Keeps an admin's link from the owner, because it can create an account where the owner's cannot.</summary>
    private GrantEntry EntryOf(Offer offer)
    {
        var url = offer.IsByAdmin && !Caller.IsAdmin ? null : Links.BodyOf(offer).Url;
        return new(offer.Id, "offer", offer.Role, null, offer.Email, null, 0)
        {
            ExpiresAt = offer.ExpiresAt,
            Url = url is ['/', ..] ? VideoAddresses.OriginOf(Request) + url : url,
            Mail = offer.Mail,
        };
    }
}
