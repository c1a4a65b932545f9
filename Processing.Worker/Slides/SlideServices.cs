using Lifecycle.Store.Slides;
using VideoPlatform.Media.Slides;
using VideoPlatform.ServiceDefaults;

namespace Processing.Worker.Slides;

internal static class SlideServices
{
    public static IServiceCollection AddSlideTasks(this IServiceCollection services)
    {
        services.AddValidatedOptions<SlideOptions>(SlideOptions.Section);
        return services
            .AddSingleton(provider => provider.GetOptions<SlideOptions>())
            .AddSingleton(provider => new Tesseract(
                provider.GetRequiredService<FfmpegRunner>(),
                provider.GetOptions<SlideOptions>().TesseractPath
            ))
            .AddSingleton<SlideJobs>()
            .AddSingleton<TesseractCheck>()
            .AddPeriodicService<TesseractCheck>("check of Tesseract", TimeSpan.FromSeconds(1), (check, ct) => check.PassAsync(ct));
    }
}
