using Microsoft.Extensions.Logging.Abstractions;
using VideoPlatform.Media.Ffmpeg;
using VideoPlatform.Media.Slides;

namespace Media.Tests.Slides;

public sealed class TesseractTests : IDisposable
{
    private readonly FfmpegRunner _sandbox = new(TimeProvider.System, FfmpegPrograms.OnPath, NullLogger<FfmpegRunner>.Instance);
    private readonly string _folder = FfmpegRunner.CreateWorkDir(Sources.NewFolder("tesseract"));

    [Fact]
    public async Task It_finds_its_languages_in_the_sandbox_and_a_missing_program_has_none()
    {
        Assert.Superset(
            new HashSet<string>(["deu", "eng", "fra", "spa"]),
            (await new Tesseract(_sandbox, "tesseract").ListLanguagesAsync(_folder, Ct)).ToHashSet()
        );
        Assert.Empty(await new Tesseract(_sandbox, "no-such-tesseract").ListLanguagesAsync(_folder, Ct));
    }

    [Fact]
    public async Task It_runs_with_limits_on_memory_time_and_threads()
    {
        var program = await Sources.WrapAsync("tesseract", "ulimit -v; ulimit -t; echo $OMP_THREAD_LIMIT; exit");

        Assert.Equal([$"{2 << 20}", "960", "1"], await new Tesseract(_sandbox, program).ListLanguagesAsync(_folder, Ct));
    }

    public void Dispose() => _sandbox.Dispose();
}
