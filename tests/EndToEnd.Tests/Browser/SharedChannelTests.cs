using EndToEnd.Tests.Live;
using Testing.Media;

namespace EndToEnd.Tests.Browser;

[Trait("Category", "Browser")]
public sealed class SharedChannelTests(Platform platform)
{
    [Fact]
    public async Task A_link_with_a_password_shows_a_private_channel_and_keeps_the_sound_on_until_it_is_revoked()
    {
        using var account = await Account.NewAsync(platform);
        var channel = await account.PostAsync("/api/v1/channels", new { title = "Choir", visibility = "private" });
        await using var owner = await Visitor.OpenAsync(platform, account);
        await owner.Page.GotoAsync($"/channels/{channel.GetProperty("id")}");
        await owner.Page.ClickAsync(".folded > summary");
        await owner.Page.GetByLabel("Time zone for titles").FillAsync("America/Chicago");
        await owner.PressAsync("Save");
        await owner.Page.GetByText("Saved.").First.WaitForAsync();
        await owner
            .Page.GetByLabel("Upload an image")
            .SetInputFilesAsync(await Sources.ClipAsync("poster", "png", Sources.Picture("1", 1), "", "-update 1"));
        await owner.Page.WaitForFunctionAsync("() => document.querySelector('.channel-poster img')?.naturalWidth > 0");
        await owner.PressAsync("Share");
        await owner.Page.GetByText("Note, password and expiry").ClickAsync();
        await owner.Page.GetByLabel("Password (optional)").FillAsync("green leaves");
        await owner.PressAsync("Create a share link");
        var link = await owner.Page.GetByLabel("Share link", new() { Exact = true }).InputValueAsync();
        await owner.Page.Keyboard.PressAsync("Escape");

        await using var member = await Visitor.OpenAsync(platform);
        await member.Page.GotoAsync(link);
        await member.Page.GetByLabel("Password").FillAsync("green leaves");
        await member.PressAsync("Open");
        await member.Page.WaitForFunctionAsync("() => document.querySelector('.backdrop')?.naturalWidth > 0");
        await KeepAsync(owner, "channel-owner");
        await KeepAsync(member, "channel-off-air");
        await BroadcastAsync("video.muted", () => member.Page.Keyboard.PressAsync("m"));
        await member.Page.Locator("[data-refresh=recordings]").GetByText("Choir, 2").WaitForAsync();
        await BroadcastAsync("!video.muted", () => Task.CompletedTask);

        await KeepAsync(member, "channel-recordings");
        await owner.PressAsync("Share");
        await owner.PressAsync("Revoke");
        await owner.ConfirmAsync();
        await member.Page.GetByText("This stream is unavailable").WaitForAsync();

        static Task KeepAsync(Visitor visitor, string name) =>
            Environment.GetEnvironmentVariable(Repository.ResultsVariable) is { } results
                ? visitor.Page.ScreenshotAsync(new() { Path = Path.Combine(results, $"{name}.png"), FullPage = true })
                : Task.CompletedTask;

        async Task BroadcastAsync(string sound, Func<Task> meanwhile)
        {
            await using var broadcaster = Broadcaster.Push($"{channel.GetProperty("pushUrl")}");
            await member.VideoAsync($"video.src.includes('/live-') && !video.paused && video.currentTime > 1 && {sound}");
            await meanwhile();
            await broadcaster.FinishAsync();
            await owner.PressAsync("End the broadcast");
            await owner.ConfirmAsync();
            await member.VideoAsync("!video.src.includes('/live-') && video.duration > 1");
        }
    }
}
