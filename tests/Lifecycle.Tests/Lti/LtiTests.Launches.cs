using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Nodes;
using FsCheck;
using FsCheck.Fluent;
using Lifecycle.Contracts;
using Lifecycle.Tests.Access;
using Microsoft.IdentityModel.Tokens;
using Testing.Lti;
using VideoPlatform.Data;
using VideoPlatform.Management.Lti.Protocol;

namespace Lifecycle.Tests.Lti;

public sealed partial class LtiTests
{
    [Fact]
    public async Task A_launch_with_a_wrong_claim_is_refused_with_its_reason()
    {
        var now = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds();
        (string Claim, JsonNode? Value, string Reason)[] cases =
        [
            ("iss", $"{_lms.Issuer}/other", "issuer"),
            ("aud", "another tool", "audience"),
            ("aud", new JsonArray(_lms.ClientId, "another tool"), "audience"),
            ("azp", "another tool", "audience"),
            ("nonce", "of another login", "nonce"),
            ("exp", now - 120, "expired"),
            ("exp", null, "format"),
            ("iat", now - 3600, "just now"),
            ("sub", "", "person"),
            ($"{TestLms.Claim}deployment_id", "3", "deployment"),
            ($"{TestLms.Claim}context", null, "course"),
            ($"{TestLms.Claim}version", "1.1", "1.3.0"),
            ($"{TestLms.Claim}message_type", "LtiSubmissionReviewRequest", "message type"),
            ($"{TestLms.DeepLinkClaim}deep_linking_settings", new JsonObject { ["deep_link_return_url"] = "javascript:1" }, "return"),
        ];
        foreach (var (claim, value, reason) in cases)
        {
            var claims = _lms.ClaimsOf("stranger", "a");
            claims[claim] = value;
            Assert.Contains(reason, await RefusalAsync(await SignAsync(claims)));
        }

        Assert.Equal(1, await shared.Store.ScalarAsync<long>("select count(*) from lti_identities"));
        Assert.Equal(
            "3",
            (await _admin.ExpectAsync("GET lti/platforms", null, "200")).GetProperty("platforms")[0].Field("refused_deployment_id")
        );
    }

    [Fact]
    public async Task A_launch_counts_once()
    {
        var launch = await SignAsync(_lms.ClaimsOf("pupil", "a"));

        var tries = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => _host.Http.TryAsync("POST auth/lti/launch", launch)));

        Assert.Single(tries, each => each.Outcome == "200");
        Assert.Contains("already used", await RefusalAsync(launch));
    }

    [Fact]
    public async Task A_new_key_works_immediately_and_no_other_signature_does()
    {
        (var old, _lms.Key) = (_lms.Key, TestLms.NewKey());

        await OpenAsync(await LaunchAsync("pupil", "a"));

        SecurityKey[] keys =
        [
            old,
            new RsaSecurityKey(old.Parameters) { KeyId = _lms.Key.KeyId },
            new SymmetricSecurityKey(_lms.Key.Parameters.Modulus) { KeyId = _lms.Key.KeyId },
        ];
        var reasons = await Task.WhenAll(keys.Select(async key => await RefusalAsync(await SignAsync(_lms.ClaimsOf("pupil", "a"), key))));
        Assert.All(reasons, reason => Assert.Contains("signature", reason));
    }

    [Fact]
    public async Task Any_claims_are_refused_or_can_be_stored()
    {
        string[] values =
        [
            "null",
            "7",
            "[]",
            "{}",
            "[null,{}]",
            "\"\"",
            "\" \"",
            "\"a\\u0000b\"",
            $"\"{new string('x', 79)}😀\"",
            $"\"{new string('x', 9000)}\"",
        ];
        var changes = Gen.Choose(0, 999).Zip(Gen.Elements(values)).ListOf(2).ToArbitrary();
        FsCheck.Check.One(SeededCheck.Of(500, "launch claims"), Prop.ForAll(changes, all =>
            {
                var claims = _lms.ClaimsOf("pupil", "a");
                var members = claims
                    .SelectMany(each => (each.Value as JsonObject ?? []).Append(each))
                    .Select(each => (each.Value!.Parent!, each.Key))
                    .ToList();
                foreach (var (index, value) in all)
                {
                    var (parent, name) = members[index % members.Count];
                    parent[name] = JsonNode.Parse(value);
                }

                try
                {
                    var launch = LaunchClaims.Read(Guid.Empty, JsonElement.Parse(claims.ToJsonString()));
                    string[] texts = [launch.Subject, launch.ContextId, launch.DeploymentId, launch.CourseName, .. launch.History];
                    return !launch.IsInstructor && Array.TrueForAll(texts, text => text.Length is > 0 and <= 255 && text.IsText());
                }
                catch (LtiException refusal)
                {
                    return !refusal.IsOutage;
                }
            }));
        foreach (var token in (string[])["", "..", "a.b.c", "e30.e30.", "e30.W10.", "e30.gA.", "e30.eyJpc3MiOiJcdWQ4MDAifQ."])
        {
            await RefusalAsync(new { id_token = token, nonce_verifier = new string('a', 48) });
        }
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Launches_that_wait_for_the_database_are_not_refused_and_leave_connections_for_others()
    {
        await using var slow = await shared.Store.Database.BeginAsync(Ct);
        await slow.Connection.AllowIdleAsync(Ct);
        await slow.Connection.ExecuteAsync("select pg_advisory_xact_lock(hashtextextended('lti course b', 0))", [], Ct);
        var launches = Task.WhenAll(Enumerable.Range(0, 12).Select(number => LaunchAsync($"pupil {number}", "b")));

        await Task.Delay(TimeSpan.FromSeconds(6), TimeProvider.System, Ct); // longer than a request waits for a connection
        await _owner.ExpectAsync($"GET videos/{_video}", null, "200");
        Assert.False(launches.IsCompleted);
        await slow.CommitAsync(Ct);

        Assert.Equal(12, (await launches).Length);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task Three_hundred_new_learners_behind_one_address_launch_a_copied_course_within_the_default_limits()
    {
        var link = await LinkAsync(isGraded: true);
        await shared.Store.ExecuteAsync("delete from rate_buckets");
        await using var host = await ApiHost.StartAsync(
            shared.Store,
            _allowsLms,
            ("ratelimit:requestsPerSecond", "10"),
            ("ratelimit:burst", "20"),
            ("ratelimit:loginsPerMinute", "10"),
            ("ratelimit:loginBurst", "10"),
            ("ratelimit:registrationBurst", "100")
        );
        _host = host;
        var watch = Stopwatch.StartNew();

        await Task.WhenAll(
            Enumerable
                .Range(0, 300)
                .Select(async number =>
                {
                    // Every request that the pages make of the API.
                    var pupil = await LaunchAsync($"pupil {number}", "b", link, "a");
                    await pupil.ExpectAsync($"GET auth/lti/login?iss={_lms.Issuer}", null, "200");
                    await pupil.ExpectAsync(await WatchRouteAsync(pupil), null, "200");
                    await PlayAsync(pupil, _video, 0, 0);
                })
        );

        TestContext.Current.TestOutputHelper!.WriteLine($"300 launches: {watch.Elapsed.TotalSeconds:0.0} s");
        await shared.Store.ExecuteAsync("delete from rate_buckets");
        Assert.InRange(watch.Elapsed, TimeSpan.Zero, Timely.Within(10));
        Assert.Equal(2, _lms.KeyReads);
    }

    private async Task<string> RefusalAsync(object launch) =>
        (await _host.Http.ExpectAsync("POST auth/lti/launch", launch, "400 lti-refused")).Field("detail");
}
