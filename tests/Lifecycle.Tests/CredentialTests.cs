using System.Buffers.Text;
using System.ComponentModel.DataAnnotations;
using System.Text;
using Lifecycle.Store.Accounts;
using Microsoft.Extensions.Options;
using VideoPlatform.Accounts;

namespace Lifecycle.Tests;

public sealed class CredentialTests
{
    private static readonly User _user = new(Guid.CreateVersion7(), "a@example.com", Role.User, 1);

    [Fact]
    public async Task A_token_holds_for_its_time_and_only_as_it_was_signed()
    {
        Clock clock = new();
        var credentials = Make(clock);
        var login = Guid.NewGuid();
        var token = credentials.TokenFor(_user, login);
        Assert.Equal((_user.Id.ToString(), login), ((await credentials.ReadAsync(token))!.Sub, (await credentials.ReadAsync(token))!.Sid));

        var parts = token.Split('.');
        var admin = Base64Url.EncodeToString(
            Encoding.UTF8.GetBytes(
                Encoding.UTF8.GetString(Base64Url.DecodeFromChars(parts[1])).Replace("User", "Admin", StringComparison.Ordinal)
            )
        );
        var unsigned = Base64Url.EncodeToString("""{"alg":"none","typ":"JWT"}"""u8);
        await Assert.AllAsync(
            (string[])
                [
                    "",
                    "..",
                    $"{parts[0]}.{admin}.{parts[2]}",
                    $"{unsigned}.{parts[1]}.",
                    $"{unsigned}.{parts[1]}.{parts[2]}",
                    $"{token}.",
                    token[..^1],
                    $"{token}A",
                    $"{token}=",
                    $"{token} ",
                    $"{token}.a.b",
                    $"{token[..^1]}{(char)(token[^1] + 1)}",
                ],
            async forged => Assert.Null(await credentials.ReadAsync(forged))
        );
        Assert.Null(await Make(clock, "another secret, as long as it has to be").ReadAsync(token));

        clock.Now += TimeSpan.FromMinutes(59);
        Assert.NotNull(await credentials.ReadAsync(token));
        clock.Now += TimeSpan.FromMinutes(1);
        Assert.Null(await credentials.ReadAsync(token));
    }

    /// <summary>New tokens are byte for byte those of 09ba5978, so its replicas accept them during an upgrade.</summary>
    [Fact]
    public async Task Tokens_in_the_formats_of_both_releases_are_valid()
    {
        const string First =
            "eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCJ9.eyJzdWIiOiIwMTk0NzIwZS04YzEwLTdiNWUtOWQzYS0yZjZiMWMwZTRhNzEiLCJyb2xlIjoiVXNlciIsIml"
            + "hdCI6MTc2NzIyNTYwMCwiZXhwIjoxNzY3MjI5MjAwfQ.EL7oxJ88yBzpQ9BvNc5neHb11WWwCRYbF_Pma9swUPM";
        const string Second =
            "eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCJ9.eyJzdWIiOiIwMTk0NzIwZS04YzEwLTdiNWUtOWQzYS0yZjZiMWMwZTRhNzEiLCJyb2xlIjoiVXNlciIsInN"
            + "pZCI6IjAxOTQ3MjBmLTAzYWEtN2M0MS04YjUyLTkwZGUzN2YxYTZjMiIsImlhdCI6MTc2NzIyNTYwMCwiZXhwIjoxNzY3MjI5MjAwfQ.iSQ7TQxmLqYxXqRO"
            + "ODc05LYorFYrpszxFRDhMsT1hYo";
        var (user, login) = (Guid.Parse("0194720e-8c10-7b5e-9d3a-2f6b1c0e4a71"), Guid.Parse("0194720f-03aa-7c41-8b52-90de37f1a6c2"));
        var credentials = Make(new());
        Assert.Equal(user, (await credentials.ReadAsync(First))?.Sid);
        Assert.Equal(login, (await credentials.ReadAsync(Second))?.Sid);
        Assert.Equal(Second, credentials.TokenFor(_user with { Id = user }, login));
    }

    [Fact]
    public void A_default_key_names_its_account_and_version()
    {
        var credentials = Make(new());
        var key = credentials.DefaultApiKeyOf(_user);
        Assert.Equal(key, credentials.DefaultApiKeyOf(_user));
        Assert.Equal((_user.Id, 1), credentials.ReadDefaultApiKey(key));
        Assert.NotEqual(key, credentials.DefaultApiKeyOf(_user with { ApiKeyVersion = 2 }));
        var parts = key.Split('.');
        Assert.All(
            (string[])["", key[..^1], $"{parts[0]}.{parts[1]}.2.{parts[3]}", $"{parts[0]}.{Guid.NewGuid():N}.1.{parts[3]}"],
            forged => Assert.Null(credentials.ReadDefaultApiKey(forged))
        );
    }

    [Fact]
    public async Task While_the_secret_is_replaced_credentials_made_with_either_hold()
    {
        const string Old = "the old secret, as long as it has to be";
        const string New = "the new secret, as long as it has to be";
        var (old, both, renewed) = (Make(new(), Old), Make(new(), $"{New}|{Old}"), Make(new(), New));
        var (token, key) = (old.TokenFor(_user, Guid.NewGuid()), old.DefaultApiKeyOf(_user));
        Assert.NotNull(await both.ReadAsync(token));
        Assert.NotNull(both.ReadDefaultApiKey(key));
        Assert.Null(await renewed.ReadAsync(token));
        Assert.Null(renewed.ReadDefaultApiKey(key));
        Assert.NotNull(await renewed.ReadAsync(both.TokenFor(_user, Guid.NewGuid())));
        Assert.Equal(renewed.DefaultApiKeyOf(_user), both.DefaultApiKeyOf(_user));
    }

    /// <summary>Credentials could be forged with a short or empty one, even if it is only accepted.</summary>
    [Theory]
    [InlineData("", true)]
    [InlineData("|another secret, as long as it has to be", true)]
    [InlineData("|", false)]
    [InlineData("|short", false)]
    public void Every_accepted_secret_must_be_long(string further, bool isValid)
    {
        AccountOptions options = new() { Secret = $"a secret for tests, long enough for this{further}" };
        Assert.Equal(isValid, Validator.TryValidateObject(options, new(options), [], validateAllProperties: true));
    }

    private static Credentials Make(Clock clock, string secret = "a secret for tests, long enough for this") =>
        new(Options.Create(new AccountOptions { Secret = secret, TokenMinutes = 60 }), clock);

    private sealed class Clock : TimeProvider
    {
        public DateTimeOffset Now { get; set; } = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

        public override DateTimeOffset GetUtcNow() => Now;
    }
}
