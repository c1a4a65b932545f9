using Aspire.Hosting.Testing;

namespace EndToEnd.Tests.Documents;

public sealed class TutorialWalk(Platform platform)
{
    [Fact]
    public async Task It_works_from_top_to_bottom()
    {
        await Tutorial.WalkAsync(
            platform.Address("gateway"),
            platform.Address("smart-client"),
            platform.Application.GetEndpoint("ingest", "rtmp")
        );
        await Pool.IdleAsync(platform); // the broadcast's recording must not become a video during the next test
    }
}
