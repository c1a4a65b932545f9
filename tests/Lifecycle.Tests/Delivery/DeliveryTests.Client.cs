using System.Net;
using VideoPlatform.Client;

namespace Lifecycle.Tests.Delivery;

public sealed partial class DeliveryTests
{
    [Fact]
    public async Task A_token_that_the_client_signs_plays_a_private_video_within_its_limits()
    {
        var key = await new VideoPlatformClient(_owner.Http, new() { Endpoint = _owner.Http.BaseAddress }).CreateSigningKeyAsync("site");
        var id = await PublishAsync("private");
        PlaybackTokenSigner signer = new(key.Id, key.PrivateKey!);

        Assert.Equal(HttpStatusCode.OK, await PlayAsync(id, new(Addresses: ["127.0.0.0/8"])));
        Assert.Equal(HttpStatusCode.NotFound, await PlayAsync(id, new(Addresses: ["203.0.113.0/24"])));
        Assert.Equal(HttpStatusCode.NotFound, await PlayAsync(id, new(Referrers: ["example.com"])));
        Assert.Equal(HttpStatusCode.NotFound, await PlayAsync(Guid.NewGuid(), new()));

        async Task<HttpStatusCode> PlayAsync(Guid subject, PlaybackLimits limits)
        {
            var token = signer.Sign($"{subject}", limits);
            using var response = await apis.Host.Http.GetAsync(new Uri(_streaming, $"/stream/{id}/manifest?token={token}"), Ct);
            return response.StatusCode;
        }
    }
}
