using System.Globalization;
using System.Net;
using System.Text.Json.Nodes;
using Lifecycle.Contracts.Branding;
using VideoPlatform.Web.Components;
using static VideoPlatform.Web.Components.Marked;

namespace VideoPlatform.Web.Edits;

/// <summary>The fields of each form that edits something. Its page and its action both read them here.</summary>
internal static class EditedFields
{
    private const decimal BytesPerGigabyte = 1_000_000_000;
    private const decimal MaxGigabytes = 1_000_000_000;

    public static EditedField[] Video(Video video) =>
        [
            new("title", Text("Title"), video.Name),
            new("description", Text("Description"), video.Description),
            Visibility(video.Visibility),
            new("tags", Text("Tags"), string.Join(", ", video.Tags)) { ToJson = List },
        ];

    public static EditedField[] Audience(string? visibility) => [Visibility(visibility) with { Name = "audience" }];

    public static EditedField[] Download(Video video) =>
        [Checkbox("allow", Text("Viewers can download the MP4."), video.AllowDownload) with { Key = "allow_download", Closed = "" }];

    public static EditedField[] Chapters(ChapterList list) => [new("text", Text("Chapters"), TextOf(list))];

    /// <param name="wanted">The version that is being made, or else the current one.</param>
    public static EditedField[] Trim(VersionInfo? current, VersionInfo? wanted) =>
        [
            new("start", Text("Start"), Timecode.WriteShort(wanted?.Start)),
            new("end", Text("End"), Timecode.WriteShort(wanted?.End ?? current?.SourceDuration)),
            new("cuts", Text("Cuts"), CutText.Write(wanted)),
        ];

    public static EditedField[] Loudness(OptimizationInfo state) =>
        [
            new("loudness", Text("Loudness"), state.NormalizeLoudness?.ToString().ToLowerInvariant())
            {
                Show = each => each == "true" ? Say("Normalised (EBU R 128)") : Say("As in the file"),
            },
        ];

    public static EditedField[] Playlist(PlaylistInfo playlist) =>
        [
            new("title", Text("Title"), playlist.Title),
            new("description", Text("Description"), playlist.Description),
            Visibility(playlist.Visibility),
        ];

    /// <summary>What a channel's editors can change.</summary>
    public static EditedField[] ChannelDetails(ChannelInfo channel) =>
        [
            new("title", Text("Title"), channel.Title),
            new("next", Text("Next broadcast"), TextOf(channel.NextStartAt))
            {
                Key = "nextStartAt",
                ToJson = time => time.Length > 0 ? $"{time}Z" : null, // the page's script sends UTC too
                Show = time => time.Length > 0 ? $"{time.Replace('T', ' ')} UTC" : "",
            },
        ];

    public static EditedField[] Channel(ChannelInfo channel) =>
        [
            .. ChannelDetails(channel),
            Visibility(channel.Visibility),
            new("zone", Text("Time zone for titles"), channel.TimeZone) { Key = "timeZone", ToJson = TextOrNull },
            Checkbox("private", Text("Keep new recordings private until I publish them"), channel.PrivateRecordings) with
            {
                Key = "privateRecordings",
                Closed = EditedField.Ticked,
            },
            new("playlist", Text("Add recordings to"), $"{channel.PlaylistId}")
            {
                Key = "playlistId",
                ToJson = TextOrNull,
                Closed = "",
            },
            Number("reconnect", Text("Seconds to wait for a lost encoder"), channel.ReconnectSeconds) with
            {
                Key = "reconnectSeconds",
            },
            Number("slots", Text("Worker slots, for more qualities"), channel.Slots),
            Checkbox("low", Text("Low latency"), channel.Latency == "low") with
            {
                Key = "latency",
                ToJson = tick => tick.Length > 0 ? "low" : "normal",
            },
            Checkbox("passthrough", Text("Offer the encoder's own quality"), channel.Passthrough),
        ];

    public static EditedField[] Profile(string? name) => [new("displayName", Text("Publish as"), name) { Key = "display_name" }];

    public static EditedField[] Group(GroupInfo group) => [new("name", Text("Name"), group.Name)];

    public static EditedField[] User(Account user) =>
        [
            new("role", Text("Role"), user.Role) { Show = role => Say(RoleOf(role)) },
            Number("dailyQuota", Text("Videos a day"), user.DailyQuota) with
            {
                Key = "daily_quota",
            },
        ];

    /// <param name="bytes">Null for an account that has the default.</param>
    public static EditedField[] Quota(long? bytes) =>
        [new("gigabytes", Text("Quota in GB"), GigabytesOf(bytes)) { Key = "bytes", ToJson = Bytes }];

    public static EditedField[] Site(SiteInfo site) =>
        [
            new("name", Text("Name of the site"), site.Name == SiteRules.DefaultName ? "" : site.Name),
            new("accent", Text("Accent colour"), site.AccentColor) { Key = "accent_color" },
            new("text", Text("Text of the front page"), site.FrontPageText) { Key = "front_page_text" },
            new("imprint", Text("Imprint"), site.ImprintUrl) { Key = "imprint_url" },
            new("privacy", Text("Privacy"), site.PrivacyUrl) { Key = "privacy_url" },
            new("terms", Text("Terms"), site.TermsUrl) { Key = "terms_url" },
        ];

    public static EditedField[] Setup(SetupInfo setup) =>
        [
            new("registration", Text("Who can register"), setup.Registration)
            {
                Closed = "closed",
                Show = each => Say(Array.Find(Registrations.All, mode => mode.Value == each).Label ?? each),
            },
            Checkbox("progress", Text("Keep viewers' progress"), setup.KeepsProgress) with
            {
                Key = "keeps_progress",
                Closed = "",
            },
        ];

    public static EditedField[] Retention(RetentionRulesInfo site) =>
        [
            Number("days", Text("Days in the trash"), (int)site.TrashDays) with
            {
                Key = "trash_days",
            },
            Number("archive", Text("Archive after months without use"), site.ArchiveMonths) with
            {
                Key = "archive_months",
            },
            Number("trash", Text("Delete after months without use"), site.TrashMonths) with
            {
                Key = "trash_months",
            },
            Checkbox("lms", Text("Delete unused accounts of learning platforms"), site.RemovesLmsAccounts) with
            {
                Key = "removes_lms_accounts",
                Closed = "",
            },
        ];

    public static EditedField[] Hold(HoldInfo? hold) =>
        [
            new("reason", Text("Reason, for admins"), hold?.Reason),
            new("review", Text("Review on"), hold?.ReviewOn.ToString("O", CultureInfo.InvariantCulture)) { Key = "review_on" },
        ];

    public static EditedField[] LtiPlatform(LtiPlatformInfo platform) =>
        [
            new("name", Text("Name"), platform.Name),
            new("deployments", Text("Deployment IDs, separated by commas"), string.Join(", ", platform.DeploymentIds))
            {
                Key = "deployment_ids",
                ToJson = List,
            },
            new("authorization", Text("Authentication request URL"), platform.AuthorizationUrl) { Key = "authorization_url" },
            new("token", Text("Access token URL"), platform.TokenUrl) { Key = "token_url" },
            new("keys", Text("The platform's key set URL"), platform.JwksUrl) { Key = "jwks_url" },
            new("audience", Text("Token audience (optional)"), platform.TokenAudience) { Key = "token_audience" },
        ];

    public static string TextOf(ChapterList list) =>
        string.Join('\n', list.Chapters.Select(each => $"{Format.Duration(Math.Floor(each.Start))}{each.Start % 1:.###} {each.Title}"));

    public static string? TextOf(DateTimeOffset? time) => time?.UtcDateTime.ToString("yyyy-MM-ddTHH:mm", CultureInfo.InvariantCulture);

    public static string? GigabytesOf(long? bytes) => (bytes / BytesPerGigabyte)?.ToString(CultureInfo.InvariantCulture);

    private static EditedField Visibility(string? value) =>
        new("visibility", Text("Visible to"), value) { Closed = "private", Show = each => Say(Visibilities.LabelOf(each)) };

    private static EditedField Checkbox(string name, string label, bool isTicked) =>
        new(name, label, isTicked ? EditedField.Ticked : "")
        {
            IsCheckbox = true,
            ToJson = tick => tick.Length > 0,
            Show = tick => tick.Length > 0 ? Say("Yes") : Say("No"),
        };

    /// <summary>The API explains what is no number.</summary>
    private static EditedField Number(string name, string label, int? value) =>
        new(name, label, $"{value}")
        {
            ToJson = text => int.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : TextOrNull(text),
        };

    private static JsonNode? TextOrNull(string text) => string.IsNullOrWhiteSpace(text) ? null : text.Trim();

    private static JsonArray List(string text) =>
        [.. text.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries).Select(each => (JsonNode)each)];

    private static JsonNode? Bytes(string gigabytes) =>
        string.IsNullOrWhiteSpace(gigabytes) ? null
        : decimal.TryParse(gigabytes, NumberStyles.Float, CultureInfo.InvariantCulture, out var size) && size is >= 0 and <= MaxGigabytes
            ? (long)Math.Ceiling(size * BytesPerGigabyte)
        : throw new VideoPlatformException(HttpStatusCode.BadRequest, Say("Enter a number of gigabytes, such as 50 or 0.5."));

    private static string RoleOf(string role) =>
        role switch
        {
            "viewer" => Text("Viewer"),
            "admin" => Text("Admin"),
            _ => Text("User"),
        };

    private static string Say(string english) => PageLanguage.Current.Translate(english);
}
