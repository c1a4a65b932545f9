using System.Security.Cryptography;
using System.Text;
using Lifecycle.Contracts.Addresses;
using VideoPlatform.Management.Accounts;

namespace VideoPlatform.Management.Offers;

/// <summary>An offer whose link the caller has.</summary>
internal sealed record HeldOffer(Offer Offer, bool WasMailed)
{
    public OfferProof Proof => new(Offer.Id, WasMailed);

    /// <summary>Whether a new account can give the name that its group's managers see.</summary>
    public bool TakesName => Offer is { Target.IsGroup: true, ListedName: null };

    /// <summary>
    /// Returns the role of the account that the link can create, or null if it creates none. Where invitations are needed, only admins and
    /// groups' managers can bring people in, and only as viewers.
    /// </summary>
    public Role? JoinsAs(AccountOptions options, RegistrationMode registration) =>
        registration switch
        {
            _ when options.RefuseStored(Offer.Email) is not null => null,
            RegistrationMode.Open when WasMailed || !options.HasDomains => Offer.JoinsAsViewer ? Role.Viewer : Role.User,
            RegistrationMode.Invite when Offer.Target.IsGroup || Offer.IsByAdmin => Role.Viewer,
            _ => null,
        };

    /// <summary>Keeps a sender who tries the link from using it up.</summary>
    public bool IsFor(User user) => Offer.CreatedBy != user.Id || EmailAddress.AreSame(Offer.Email, user.Email);
}

/// <summary>
/// Finds an offer by either of its tokens. The one to pass on is the offer's id and a MAC under <c>Accounts:Secret</c>, so it can be shown
/// again without being stored. The one in the mail is random.
/// </summary>
internal sealed class OfferTokens(OfferStore offers, IOptions<AccountOptions> options)
{
    private const int PartLength = 32;

    private readonly byte[][] _keys = options.Value.KeysFor("offer");

    public string TokenOf(Offer offer) => Derive(_keys[0], offer);

    public async Task<HeldOffer?> FindAsync(string? token, CancellationToken ct)
    {
        if (token is not { Length: 2 * PartLength })
        {
            return token is not null && await offers.FindMailedAsync(token, ct) is { } mailed ? new(mailed, WasMailed: true) : null;
        }

        var sent = Encoding.UTF8.GetBytes(token);
        return
            Guid.TryParseExact(token.AsSpan(0, PartLength), "N", out var id)
            && await offers.FindAsync(id, ct) is { } offer
            && Array.Exists(_keys, key => CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(Derive(key, offer)), sent))
            ? new(offer, WasMailed: false)
            : null;
    }

    private static string Derive(byte[] key, Offer offer) =>
        $"{offer.Id:N}{Convert.ToHexStringLower(HMACSHA256.HashData(key, offer.Salt.ToByteArray()))[..PartLength]}";
}
