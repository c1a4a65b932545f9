namespace Media.Tests;

public sealed class EverySourceTests
{
    /// <summary>CI runs one source of each kind: frame rates, containers, codecs, channel layouts, late and missing tracks.</summary>
    public static TheoryData<string> Names =>
        LongRows.Except(
            ["29.97", "portrait", "hdr", "two-tracks", "audio-only", "one-frame"],
            Sources.Names,
            thorough: ["vfr", "5.1", "late-audio", "long-audio", "no-audio"]
        );

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Becomes_a_video_that_plays_whole(string name)
    {
        var video = await Pipeline.OfAsync(name);
        await PlayableChecks.CheckAsync(await Sources.GetAsync(name), video);
        await PlayableChecks.CheckToneAsync(video, name == "late-audio" ? 1.6 : 0.03, name == "late-audio" ? 7.5 : double.MaxValue);
    }
}
