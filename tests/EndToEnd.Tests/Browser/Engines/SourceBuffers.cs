using OpenQA.Selenium;
using Testing.Media;

namespace EndToEnd.Tests.Browser.Engines;

internal static class SourceBuffers
{
    /// <summary>Appends each rendition's segments without a player, which would hide holes by skipping them.</summary>
    /// <param name="tolerance">Seconds at both ends. WebKit ignores the edit list.</param>
    public static void AssertWhole(WebDriver browser, HlsVideo video, double tolerance)
    {
        const string Append = """
            const [address, type, done] = arguments, source = new MediaSource(), video = document.createElement('video');
            Object.assign(video, { disableRemotePlayback: true, src: URL.createObjectURL(source) });
            source.onsourceopen = async () => {
              const buffer = source.addSourceBuffer(`video/mp4; codecs="${type}"`);
              for (const [name] of (await (await fetch(address)).text()).matchAll(/\.\.\/segment\/[^"\n]+/g)) {
                buffer.appendBuffer(await (await fetch(new URL(name, address))).arrayBuffer());
                await new Promise(resolve => (buffer.onupdateend = resolve));
              }
              done(Array.from(buffer.buffered, (_, i) => `${buffer.buffered.start(i)} ${buffer.buffered.end(i)}`).join(' '));
            };
            document.body.append(video);
            """;
        Assert.All(video.Video, track =>
        {
            var ranges = $"{browser.ExecuteAsyncScript(Append, $"{track.Playlist}", track.Attributes["CODECS"].Split(',')[0])}";
            Assert.Equal([0, track.Seconds], ranges.Split(' ').Select(double.Parse), (a, b) => Math.Abs(a - b) < tolerance);
        });
    }
}
