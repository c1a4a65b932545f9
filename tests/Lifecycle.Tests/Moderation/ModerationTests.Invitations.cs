namespace Lifecycle.Tests.Moderation;

public sealed partial class ModerationTests
{
    [Fact]
    public async Task A_list_of_addresses_is_invited_with_one_request()
    {
        const string Batch = "POST invitations/batch";
        string[] pupils = [.. Enumerable.Range(0, 30).Select(_ => $"{Guid.NewGuid()}@school.example")];
        string?[] emails = [.. pupils, $" {pupils[0].ToUpperInvariant()}", At(await SendAsync(_owner, "GET auth/me"), "email"), "jo", null];
        await SendAsync(_owner, Batch, 403, new { emails });
        await SendAsync(_admin, Batch, 400, new { emails, role = "teacher" });
        await SendAsync(_admin, Batch, 400, new { emails = Enumerable.Repeat(pupils[0], 201) });

        var results = (await SendAsync(_admin, Batch, 200, new { emails, role = "viewer" })).GetProperty("results").EnumerateArray();
        Assert.Equal([.. pupils.Select(_ => "201"), "409", "400", "400"], results.Select(result => At(result, "status")));
        Assert.Distinct(results.Take(pupils.Length).Select(result => At(result, "url")));
        var open = (await SendAsync(_admin, "GET invitations?limit=100")).GetProperty("invitations").EnumerateArray();
        Assert.Equivalent(
            pupils,
            open.Where(each => At(each, "role") == "viewer").Select(each => At(each, "email")).ToArray(),
            strict: true
        );
    }
}
