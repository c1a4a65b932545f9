using Live.Tests.Rtmp;
using Testing.Media;

namespace Live.Tests.Protocols;

public sealed class RtmpsTests
{
    [Fact]
    public async Task RTMPS_needs_the_key_and_follows_a_renewed_certificate()
    {
        var (served, renewed, port) = (new LoopbackCertificate(), new LoopbackCertificate(), FreePorts.Tcp());
        await using var host = await IngestHost.StartAsync([.. served.RtmpsSettings, $"--Rtmps:Port={port}"]);
        using var player = await host.PlayAsync();

        File.Copy(renewed.KeyFile, served.KeyFile, overwrite: true); // halfway through the renewal
        Assert.Contains("The push was refused", await PushAsync("show?key=wrong", served), StringComparison.Ordinal);
        await host.LoggedAsync("keeps its previous certificate");

        File.Copy(renewed.CertificateFile, served.CertificateFile, overwrite: true);
        await PushAsync(IngestHost.Path, renewed);
        await Pushes.AssertDecodesAsync(await player.BroadcastAsync(), "h264", "aac");
        await host.CalledAsync("publish-done");
        Assert.Single(host.Callbacks, call => call.Contains("key=wrong", StringComparison.Ordinal));

        async Task<string> PushAsync(string path, LoopbackCertificate trusted)
        {
            string[] copy = ["-v", "error", "-i", await Pushes.ClipAsync(), .. "-c copy -f flv -tls_verify 1 -ca_file".Split(' ')];
            return (await Tool.RunAsync("ffmpeg", [.. copy, trusted.CertificateFile, $"rtmps://localhost:{port}/live/{path}"])).Messages;
        }
    }

    [Fact]
    public void A_certificate_without_its_key_stops_the_start()
    {
        var failure = Assert.Throws<InvalidOperationException>(() =>
            IngestHost.Build("LiveApi=127.0.0.1:0", $"--Rtmps:CertificateFile={new LoopbackCertificate().CertificateFile}")
        );
        Assert.Contains("Rtmps:KeyFile", failure.Message, StringComparison.Ordinal);
    }
}
