using Lifecycle.Contracts.Branding;
using Microsoft.AspNetCore.Components.Endpoints;
using VideoPlatform.Web.Api;

namespace VideoPlatform.Web.Branding;

/// <summary>Keeps the site's name, look and links for all pages of this replica. During an outage the last known ones stay.</summary>
internal sealed class SiteCache(IHttpClientFactory clients, TimeProvider time)
{
    private static readonly TimeSpan _maxAge = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan _timeout = TimeSpan.FromSeconds(2);

    private readonly Lock _gate = new();
    private Task _loading = Task.CompletedTask;
    private long? _loadedAt;

    public SiteInfo Current { get; private set; } = new(SiteRules.DefaultName);

    /// <summary>The shades of the accent colour, for the root element of a page.</summary>
    public string? Style { get; private set; }

    /// <summary>Renews <see cref="Current"/> if it is too old. Concurrent pages share one request.</summary>
    public Task RenewAsync()
    {
        lock (_gate)
        {
            if (_loadedAt is not { } at || time.GetElapsedTime(at) >= _maxAge)
            {
                (_loadedAt, _loading) = (time.GetTimestamp(), LoadAsync());
            }

            return _loading;
        }
    }

    public async Task RenewForPagesAsync(HttpContext context, RequestDelegate next)
    {
        if (context.GetEndpoint()?.Metadata.GetMetadata<ComponentTypeMetadata>() is not null)
        {
            await RenewAsync();
        }

        await next(context);
    }

    /// <summary>Asks in no visitor's name, so that one visitor's rate limit does not affect the others.</summary>
    private async Task LoadAsync()
    {
        using var http = clients.CreateClient();
        using CancellationTokenSource limit = new(_timeout, time);
        try
        {
            Current = await PlatformClients.Over(http).GetSiteAsync(limit.Token);
            Style = Palette.StyleOf(Current.AccentColor);
        }
        catch (Exception exception) when (exception is VideoPlatformException or HttpRequestException or OperationCanceledException)
        {
            // Even the error page needs a name.
        }
    }
}
