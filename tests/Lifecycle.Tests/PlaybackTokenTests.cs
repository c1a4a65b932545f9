using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using Lifecycle.Store.Playback;
using Microsoft.IdentityModel.JsonWebTokens;

namespace Lifecycle.Tests;

public sealed class PlaybackTokenTests
{
    private const string Issued =
        "eyJhbGciOiJFUzI1NiIsImtpZCI6IjAxOTQ3MjBlLThjMTAtN2I1ZS05ZDNhLTJmNmIxYzBlNGE3MSIsInR5cCI6IkpXVCJ9.eyJzdWIiOiJsYXVuY2giLCJ"
        + "leHAiOjE3NjcyMjkyMDAsIm1heF9oZWlnaHQiOjcyMH0.RU25DVAKA1cTQJpqqn7Vhm6_vx_0lZsjQb_TptkF4PYlTbxVz_-eIUSD2qGn96fRYRpUIlkCwBJ"
        + "B0IxJ3qyrBA";

    private const string PublicKey =
        "MFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAEL7IgOUDZ7axLwtIFyd5XAOJIFzKW7Xm+66aVqtuyC2giNNOjRYuwqsYfuRIUuGXH/TS1Km9fd+509h2HeL7R" + "qg==";

    private static readonly Guid _keyId = Guid.Parse("0194720e-8c10-7b5e-9d3a-2f6b1c0e4a71");
    private static readonly PlaybackClaims _claims = new("launch", 1767229200, MaxHeight: 720);

    [Fact]
    public void An_issued_token_stays_valid()
    {
        Assert.Equal(_keyId, PlaybackToken.KeyOf(Issued));
        Assert.Equal(_claims, PlaybackToken.Verify(Issued, Convert.FromBase64String(PublicKey)));
    }

    [Fact]
    public void A_new_token_differs_from_an_issued_one_only_in_its_signature()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var (token, end) = (PlaybackToken.Sign(_claims, _keyId, key), Issued.LastIndexOf('.'));
        Assert.Equal(Issued[..end], token[..end]);
        var signature = Base64Url.DecodeFromChars(token.AsSpan(end + 1));
        Assert.True(key.VerifyData(Encoding.ASCII.GetBytes(token[..end]), signature, HashAlgorithmName.SHA256));
    }

    [Fact]
    public void A_customer_s_token_can_have_claims_that_the_library_refuses()
    {
        using SigningPair pair = new() { Id = _keyId };
        var token = pair.Token(
            new
            {
                sub = "launch",
                exp = 1.5,
                jti = 7,
            }
        );
        Assert.ThrowsAny<ArgumentException>(() => new JsonWebToken(token));
        Assert.Equal(_keyId, PlaybackToken.KeyOf(token));
        Assert.Equal(new("launch", 1.5), PlaybackToken.Verify(token, pair.PublicKey));
    }
}
