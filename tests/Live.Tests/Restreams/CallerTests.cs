using Live.Ingest.Rtmp;
using Live.Tests.Rtmp;

namespace Live.Tests.Restreams;

public sealed class CallerTests
{
    internal static byte[] Handshake { get; } = [3, .. new byte[2 * 1536]];

    /// <summary>A server's responses to a publisher. Like many, it does not know releaseStream.</summary>
    internal static byte[] Acceptance { get; } =
        new Chunker().Join([
            .. ServerMessages.Settings,
            ServerMessages.Connected(1),
            Messages.Command("_error", 2.0, null, null),
            ServerMessages.Ping,
            ServerMessages.StreamCreated(4),
            ServerMessages.PublishStarted,
        ]);

    [Fact]
    public async Task A_damaged_response_is_an_ordinary_failure()
    {
        Assert.Null(await PublishAsync(Acceptance));
        var random = RunOrder.NewRandom();
        for (var i = 0; i < 500; i++)
        {
            var failure = await PublishAsync(Messages.Damage(Acceptance, random));
            Assert.True(failure is null or IOException or InvalidDataException, $"{failure}");
        }
    }

    [Fact]
    public async Task A_refusal_does_not_repeat_the_key()
    {
        Dictionary<string, object?> status = new()
        {
            ["level"] = "error",
            ["code"] = "secret",
            ["description"] = "secret",
        };
        var failure = await PublishAsync(new Chunker().Join([Messages.Command("onStatus", 0.0, null, status)]));
        Assert.Equal("The server refused the stream.", failure?.Message);
    }

    private static async Task<Exception?> PublishAsync(byte[] responses)
    {
        using RtmpCaller caller = new(new RecordedServer([.. Handshake, .. responses]));
        return await Record.ExceptionAsync(() => caller.PublishAsync(new("rtmp://localhost/live"), "secret", Ct));
    }

    private sealed class RecordedServer(byte[] responses) : MemoryStream(responses)
    {
        public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) => default;
    }
}
