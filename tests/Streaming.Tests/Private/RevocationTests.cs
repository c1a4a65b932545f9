using System.Net;
using Streaming.Tests.Platform;

namespace Streaming.Tests.Private;

/// <summary>An outage of the database does not prolong access that has ended.</summary>
public sealed class RevocationTests(Stack stack) : IClassFixture<Stack>
{
    [Theory]
    [InlineData("key", false)]
    [InlineData("key", true)]
    [InlineData("account", false)]
    [InlineData("account", true)]
    public async Task Without_the_database_a_token_works_for_less_than_a_minute_after_its_last_check(string ended, bool keepsWatching)
    {
        var (owner, signing) = await stack.Library.AddOwnerAsync();
        using var key = signing;
        using var otherKey = await stack.Library.AddKeyAsync(owner);
        var member = await stack.Library.AddAccountAsync();
        var video = await stack.Library.ReadyAsync(1000);
        await stack.Library.ShowAsync(video.Id, owner, "internal");
        var claims = SigningPair.Claims(video.Id);
        var segment = $"/stream/{video.Id}/segment/v1-720p-00000.m4s?token=";
        var valid = segment + otherKey.Token(claims);
        if (ended == "account")
        {
            (claims["vp_user"], claims["while_internal"]) = (member, true);
        }

        var revoked = segment + key.Token(claims);
        await stack.Library.EventsAreSentAsync();
        var replica = await stack.StartReplicaAsync();
        await AnswersAsync(revoked, HttpStatusCode.OK);
        await (ended == "key" ? stack.Library.RevokeAsync(owner, key) : stack.Library.SuspendAsync(member));
        replica.Time.Skipped = TimeSpan.FromSeconds(35);
        if (ended == "account")
        {
            await AnswersAsync(valid, HttpStatusCode.OK); // another viewer keeps the owner's keys fresh
        }

        stack.Database.Cut();
        try
        {
            if (keepsWatching)
            {
                Assert.Equal(HttpStatusCode.OK, await replica.StatusAsync(revoked));
            }

            replica.Time.Skipped = TimeSpan.FromSeconds(50);
            Assert.Equal(HttpStatusCode.ServiceUnavailable, await replica.StatusAsync(revoked));
        }
        finally
        {
            stack.Database.Mend();
        }

        await AnswersAsync(revoked, HttpStatusCode.NotFound);
        await AnswersAsync(valid, HttpStatusCode.OK);

        Task AnswersAsync(string path, HttpStatusCode expected) =>
            Poll.UntilAsync(() => replica.StatusAsync(path), status => status == expected, Timely.Within(10), $"{expected}");
    }

    [Fact]
    public async Task After_a_handover_the_heirs_token_works_at_once_and_ends_the_leavers()
    {
        var ((leaver, leaverKey), (heir, heirKey)) = (await stack.Library.AddOwnerAsync(), await stack.Library.AddOwnerAsync());
        var video = await stack.Library.ReadyAsync(1000);
        await stack.Library.ShowAsync(video.Id, leaver, "private");
        await stack.Library.EventsAreSentAsync();
        var replica = await stack.StartReplicaAsync();
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(leaverKey));

        await stack.Library.HandOverAsync(video.Id, heir);

        Assert.Equal(HttpStatusCode.OK, await StatusAsync(heirKey));
        Assert.Equal(HttpStatusCode.NotFound, await StatusAsync(leaverKey));
        leaverKey.Dispose();
        heirKey.Dispose();

        Task<HttpStatusCode> StatusAsync(SigningPair key) =>
            replica.StatusAsync($"/stream/{video.Id}/manifest?token={key.Token(SigningPair.Claims(video.Id))}");
    }

    [Fact]
    public async Task A_replica_that_is_cut_off_from_the_database_stops_a_video_that_became_private_and_no_other()
    {
        var owner = await stack.Library.AddAccountAsync();
        var (hidden, other) = (await stack.Library.ReadyAsync(1000), await stack.Library.ReadyAsync(1000));
        await stack.Library.EventsAreSentAsync();
        var replica = await stack.StartReplicaAsync();
        await replica.ReadAllAsync(hidden);
        await replica.ReadAllAsync(other);
        var manifest = $"/stream/{hidden.Id}/manifest";
        stack.Database.Cut();
        try
        {
            replica.Time.Skipped = TimeSpan.FromSeconds(25);
            await Poll.UntilAsync(
                async () => // repeated, because a new replica may not listen to events yet
                {
                    await stack.Library.ShowAsync(hidden.Id, owner, "private");
                    return await replica.StatusAsync(manifest);
                },
                status => status == HttpStatusCode.ServiceUnavailable,
                Timely.Within(5),
                "503"
            );
            await replica.ReadAllAsync(other);
        }
        finally
        {
            stack.Database.Mend();
        }

        await Poll.UntilAsync(() => replica.StatusAsync(manifest), status => status == HttpStatusCode.NotFound, Timely.Within(10), "404");
    }
}
