using System.Text.RegularExpressions;

namespace EndToEnd.Tests.Browser;

/// <param name="Fields">The method of <c>EditedFields</c> that the form uses.</param>
/// <param name="Who">owner, editor or admin.</param>
/// <param name="First">What the first tab changes, as NAME=VALUE. A checkbox is "on" or empty.</param>
/// <param name="Second">All other fields, which the second tab changes.</param>
/// <param name="Disputed">A field, and the different values that the two tabs then give it.</param>
internal sealed record EditingForm(
    string Fields,
    string Who,
    string Page,
    string Action,
    string[] First,
    string[] Second,
    string[] Disputed
);

/// <summary>Every form that edits something. A name in braces is an id or an address.</summary>
public sealed class EditingForms
{
    internal static IReadOnlyList<EditingForm> All { get; } =
    [
        new(
            "Video",
            "owner",
            "/videos/{video}",
            "/videos/{video}",
            ["visibility=private", "description=One\nTwo"],
            ["title=Cells", "tags=a, b"],
            ["description", "Theirs\n<b>", "Mine"]
        ),
        new("Download", "owner", "/videos/{video}?tab=download", "/videos/{video}/allow-download", ["allow=on"], [], []),
        new("Audience", "owner", "/videos/{video}?tab=share", "/videos/{video}/audience", ["audience=internal"], [], []),
        new(
            "Chapters",
            "owner",
            "/videos/{video}?tab=chapters",
            "/videos/{video}/chapters",
            ["text=0:00 One\n0:04 Two"],
            [],
            ["text", "0:00 Theirs", "0:00 Mine"]
        ),
        new("Loudness", "owner", "/videos/{video}?tab=renditions", "/videos/{video}/optimize", ["loudness=true"], [], []),
        new(
            "Trim",
            "owner",
            "/videos/{video}?tab=edit",
            "/videos/{video}/trim",
            ["start=0:01"],
            ["end=0:07", "cuts=0:02 - 0:03"],
            ["end", "0:06", "0:05"]
        ),
        new(
            "Playlist",
            "owner",
            "/playlists/{playlist}/edit?tab=details",
            "/playlists/{playlist}",
            ["visibility=private", "description=For 7b"],
            ["title=Biology"],
            ["title", "Theirs", "Mine"]
        ),
        new(
            "Channel",
            "owner",
            "/channels/{channel}",
            "/channels/{channel}",
            ["visibility=private", "private=on", "next=2030-06-01T18:00", "playlist={playlist}", "low=on"],
            ["title=Sunday", "zone=Europe/Berlin", "reconnect=77", "slots=2", "passthrough=on"],
            ["reconnect", "55", "66"]
        ),
        new(
            "ChannelDetails",
            "editor",
            "/channels/{channel}",
            "/channels/{channel}/details",
            ["next=2031-01-02T03:04"],
            ["title=Monday"],
            ["title", "Theirs", "Mine"]
        ),
        new("Profile", "owner", "/account", "/account/profile", ["displayName=Ada"], [], ["displayName", "Theirs", "Mine"]),
        new("Group", "admin", "/groups/{group}", "/groups/{group}", ["name=7b {group}"], [], ["name", "7c {group}", "7d {group}"]),
        new("User", "admin", "/users?q={email}", "/users/{user}", ["role=viewer"], ["dailyQuota=5"], ["dailyQuota", "66", "77"]),
        new("Quota", "admin", "/admin/usage?owner={user}", "/users/{user}/storage-quota", ["gigabytes=0.5"], [], ["gigabytes", "66", "77"]),
        new("Quota", "admin", "/admin/usage", "/default-storage-quota", ["gigabytes=500"], [], ["gigabytes", "600", "700"]),
        new(
            "Site",
            "admin",
            "/admin/site",
            "/site",
            ["name=School", "text=Welcome", "imprint=https://school.example/imprint"],
            ["accent=#123456", "privacy=https://school.example/privacy", "terms=https://school.example/terms"],
            ["text", "Theirs", "Mine"]
        ),
        new("Setup", "admin", "/admin/setup", "/site/setup", ["registration=invite"], ["progress="], []),
        new("Retention", "admin", "/admin/retention", "/retention", ["archive=200"], ["trash=240", "lms=on"], ["archive", "210", "220"]),
        new(
            "Hold",
            "admin",
            "/admin/retention",
            "/videos/{video}/hold",
            ["reason=Appeal"],
            ["review=2041-01-01"],
            ["reason", "Theirs", "Mine"]
        ),
        new(
            "LtiPlatform",
            "admin",
            "/admin/lti",
            "/lti/platforms/{lti}",
            ["deployments=1", "keys={issuer}/keys2", "audience=tokens"],
            ["name=Courses", "authorization={issuer}/auth2", "token={issuer}/token2"],
            ["name", "Theirs", "Mine"]
        ),
    ];

    /// <summary>It needs no browser, so CI runs it.</summary>
    [Fact]
    public void The_list_has_every_form_that_edits_something()
    {
        var used =
            from file in Repository.Files(".razor")
            from form in Regex.Matches(File.ReadAllText(Repository.PathOf(file)), " Edits=\"([^\"]*)")
            select Regex.Match(form.Groups[1].Value, @"EditedFields\.(\w+)").Groups[1].Value;

        Assert.Equal(used.Order(StringComparer.Ordinal), All.Select(form => form.Fields).Order(StringComparer.Ordinal));
    }
}
