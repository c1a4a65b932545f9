using System.ComponentModel.DataAnnotations;
using Lifecycle.Store.Objects;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Lifecycle.Tests;

public sealed class CloudflareTests
{
    [Fact]
    public async Task A_purge_names_the_host_without_its_scheme()
    {
        await using var receiver = await WebhookReceiver.StartAsync(Ct);
        await using var services = new ServiceCollection().AddHttpClient().BuildServiceProvider();
        CdnOptions options = new() { PurgeFormat = "cloudflare", PurgeUrl = receiver.Url("/purge_cache") };
        Assert.Throws<ValidationException>(() => Validator.ValidateObject(options, new(options), validateAllProperties: true));
        options.BaseUrl = "https://video.example.com/";
        Validator.ValidateObject(options, new(options), validateAllProperties: true);
        var video = $"{Guid.NewGuid()}";

        Assert.Null(await new Cdn(services.GetRequiredService<IHttpClientFactory>(), Options.Create(options)).PurgeAsync(video, Ct));

        Assert.Equal($$"""{"prefixes":["video.example.com/stream/{{video}}"]}""", Assert.Single(receiver.All).Text);
    }
}
