using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using VideoPlatform.Media;
using VideoPlatform.Media.Ffmpeg;

namespace Upload.Api.Uploads;

public static class UploadServices
{
    /// <summary>For clients that start slowly, and requests that wait before they read the body.</summary>
    private static readonly TimeSpan _grace = TimeSpan.FromSeconds(20);

    /// <summary>Adds what uploads by form, in parts and with tus have in common.</summary>
    public static IServiceCollection AddUploads(this IServiceCollection services)
    {
        services.AddSingleton<IMemoryPoolFactory<byte>, TransportMemory>();
        services.AddValidatedOptions<UploadOptions>(UploadOptions.Section);
        services.AddValidatedOptions<PartOptions>(PartOptions.Section);
        services
            .AddOptions<KestrelServerOptions>()
            .Configure<IOptions<UploadOptions>>(
                (kestrel, options) => kestrel.Limits.MinRequestBodyDataRate = new(options.Value.MinBytesPerSecond, _grace)
            );
        services.AddSingleton<UploadConcurrencyLimit>().AddSingleton<PartConcurrencyLimit>();
        services.AddSingleton<UploadCompletion>().AddSingleton<UploadRemoval>();
        services.AddSingleton(provider => provider.GetOptions<PartOptions>().Programs);
        services.AddSingleton<FfmpegRunner>().AddSingleton<SourceInspector>().AddSingleton<UploadInspection>();
        services.AddHostedService(provider => provider.GetRequiredService<UploadInspection>());
        services.AddSingleton<AbandonedUploadCleanup>();
        return services.AddPeriodicService<AbandonedUploadCleanup>("upload cleanup", TimeSpan.FromSeconds(2), (cleanup, ct) =>
            cleanup.PassAsync(ct)
        );
    }
}
