using System.Text.RegularExpressions;

namespace Media.Tests;

public sealed partial class OneEngineTests
{
    private const string Engine = "libraries/VideoPlatform.Media/";

    [Fact]
    public void Only_the_media_engine_has_encoder_arguments()
    {
        var files = Repository
            .Files(".cs")
            .Where(file => file.Split('/')[0] is not ("tests" or "bench" or "docs"))
            .Where(file => EncoderArgument().IsMatch(File.ReadAllText(Repository.PathOf(file))))
            .ToList();
        Assert.Contains($"{Engine}Encoders/EncoderProfile.cs", files);
        Assert.All(files, file => Assert.StartsWith(Engine, file, StringComparison.Ordinal));
    }

    [GeneratedRegex(
        """[" ]-(?:(?:[cbq]|profile):[va]|[va]?codec|crf|preset|pix_fmt|maxrate|bufsize|\w+-params|map)\b""",
        RegexOptions.None,
        1000
    )]
    private static partial Regex EncoderArgument();
}
