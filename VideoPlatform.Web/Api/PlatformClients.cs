namespace VideoPlatform.Web.Api;

internal static class PlatformClients
{
    /// <summary>Creates a client of the platform's API. It makes no retries, because a visitor is waiting.</summary>
    public static VideoPlatformClient Over(HttpClient http, Action<HttpRequestMessage>? prepare = null) =>
        new(
            http,
            new()
            {
                Endpoint = new("http://upload-api"),
                RetryFor = TimeSpan.Zero,
                Prepare = prepare,
            }
        );
}
