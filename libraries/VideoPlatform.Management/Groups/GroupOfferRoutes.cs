using VideoPlatform.Management.Offers;

namespace VideoPlatform.Management.Groups;

/// <summary>Routes of <c>/api/v1/groups/{groupId}/offers</c>, for the group's managers and for admins.</summary>
internal static class GroupOfferRoutes
{
    public static void MapGroupOffers(this RouteGroupBuilder offers)
    {
        offers
            .MapGet("/", ListAsync)
            .Describe("listGroupOffers", "List a group's open offers with their links")
            .Reads(Parameters.Paging)
            .Returns<GroupOffersBody>(200, "A page of offers.", $$"""{"offers":[{{OfferLinks.Sample}}]}""")
            .Fails(Problems.Forbidden);
        offers
            .MapDelete("/{offerId}", WithdrawAsync)
            .Describe("withdrawGroupOffer", "Withdraw an offer")
            .Returns(204, "Its links no longer work.")
            .Fails(Problems.Forbidden);
    }

    private static Task<IResult> ListAsync(
        Caller caller,
        string groupId,
        GroupAccess access,
        OfferStore offers,
        OfferLinks links,
        string? after,
        int? limit,
        CancellationToken ct
    ) =>
        access.EditAsync(
            caller,
            groupId,
            async editor =>
            {
                if (Page.Read(after, limit, out var page) is { } refusal)
                {
                    return refusal;
                }

                var rows = await offers.ListAsync(OfferTarget.Group(editor.GroupId), page.Below, page.Asked, ct);
                var (shown, next) = page.Cut(rows, offer => offer.Id);
                return PlainJson.Answer(new GroupOffersBody([.. shown.Select(links.BodyOf)], next), GroupJson.Default.GroupOffersBody);
            },
            ct
        );

    private static Task<IResult> WithdrawAsync(
        Caller caller,
        string groupId,
        string offerId,
        GroupAccess access,
        OfferStore offers,
        CancellationToken ct
    ) =>
        access.EditAsync(
            caller,
            groupId,
            async editor =>
                await offers.WithdrawAsync(OfferTarget.Group(editor.GroupId), GroupAccess.IdOf(offerId), ct)
                    ? Results.NoContent()
                    : Problems.UnknownInvitation.ToResult(),
            ct
        );
}
