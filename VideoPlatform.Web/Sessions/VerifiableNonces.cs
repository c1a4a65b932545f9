using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace VideoPlatform.Web.Sessions;

/// <summary>
/// Appends to each nonce the hash of a verifier, which every replica can derive again. The verifier shows the API that an ID token comes
/// from the client that asked for it.
/// </summary>
internal sealed class VerifiableNonces(string secret) : OpenIdConnectProtocolValidator
{
    public override string GenerateNonce()
    {
        var random = base.GenerateNonce();
        return $"{random}.{Base64Url.EncodeToString(SHA256.HashData(Encoding.UTF8.GetBytes(Derive(random))))}";
    }

    public string VerifierOf(string nonce) => Derive(nonce[..nonce.LastIndexOf('.')]);

    private string Derive(string random) =>
        Base64Url.EncodeToString(HMACSHA256.HashData(Encoding.UTF8.GetBytes(secret), Encoding.UTF8.GetBytes($"nonce verifier {random}")));
}
