using static VideoPlatform.Management.Lti.Protocol.LtiException;
using static VideoPlatform.Management.Lti.Protocol.LtiNames;
using static VideoPlatform.Management.Lti.Protocol.LtiValues;

namespace VideoPlatform.Management.Lti.Protocol;

/// <summary>Reads the claims of a launch whose signature is valid.</summary>
public static class LaunchClaims
{
    private const int MaxTitleChars = 80;
    private const int MaxHistory = 1000;

    /// <summary>A platform can put a whole token into the address or the data.</summary>
    private const int MaxReturnChars = 8000;

    private static readonly string[] _admins =
    [
        $"{Roles}institution/person#Administrator",
        $"{Roles}system/person#Administrator",
        $"{Roles}system/person#SysAdmin",
    ];

    /// <exception cref="LtiException">A claim is missing or invalid.</exception>
    public static LtiLaunch Read(Guid platformId, JsonElement claims)
    {
        var (context, custom, grades) = (claims.At($"{Claim}context"), claims.At($"{Claim}custom"), claims.At(GradeClaim));
        var (deployment, subject, course) = (claims.TextAt($"{Claim}deployment_id"), claims.TextAt("sub"), context.TextAt("id"));
        var type = claims.TextAt($"{Claim}message_type");
        var isPicking = type == "LtiDeepLinkingRequest";
        Require(claims.TextAt($"{Claim}version") == LtiNames.Version, "The launch is not of LTI 1.3.0.");
        Require(isPicking || type == "LtiResourceLinkRequest", "The launch's message type is not supported.");
        Require(isPicking || IsId(claims.At($"{Claim}resource_link").TextAt("id")), "The launch names no resource link.");
        Require(IsId(deployment), "The launch names no deployment.");
        Require(IsId(subject), "The launch names no person. Sign in to the learning platform.");
        Require(IsId(course), "The launch names no course.");

        var roles = claims.ListAt($"{Claim}roles");
        var isInstructor = Has(roles, "Instructor") || Has(roles, "ContentDeveloper") || Has(roles, "Administrator");
        var isGradable = !isInstructor && Has(roles, "Learner") && grades.ListAt("scope").Contains(ScoreScope, StringComparer.Ordinal);
        var column = grades.TextAt("lineitem") is var item && IsUrl(item) ? item : null;
        var placement = claims.TextAt(CanvasPlacementClaim);
        return new(
            platformId,
            deployment,
            subject,
            course,
            TitleOf(context.TextAt("title")) ?? TitleOf(context.TextAt("label")) ?? TitleOf(course) ?? "?"
        )
        {
            PersonName = claims.TextAt("name") ?? $"{claims.TextAt("given_name")} {claims.TextAt("family_name")}",
            IsInstructor = isInstructor,
            IsGuest = isPicking && !isInstructor && !Has(roles, "Learner") && roles.Intersect(_admins, StringComparer.Ordinal).Any(),
            History =
            [
                .. custom
                    .ListAt(HistoryParameter)
                    .SelectMany(each => each.Split(',', StringSplitOptions.TrimEntries))
                    .Where(IsId)
                    .Take(MaxHistory),
            ],
            LinkId = !isPicking && Guid.TryParse(custom.TextAt(LinkParameter), out var link) ? link : null,
            LineItem = isGradable ? column : null,
            HasColumn = column is not null || placement == "assignment_selection",
            SharesResults = grades.ListAt("scope").Contains(ResultScope, StringComparer.Ordinal),
            Return = isPicking ? ReturnOf(claims.At($"{DeepLinkClaim}deep_linking_settings"), placement) : null,
        };
    }

    /// <summary>Only roles in the course count: a teacher of the institution can be a learner here.</summary>
    private static bool Has(string[] roles, string name) =>
        Array.Exists(roles, role =>
            role == name || role == $"{Membership}#{name}" || role.StartsWith($"{Membership}/{name}#", StringComparison.Ordinal)
        );

    private static string? TitleOf(string? text)
    {
        var line = string.Concat($"{text}".Trim().Take(MaxTitleChars).Select(each => char.IsControl(each) ? ' ' : each));
        var title = string.Concat(line.EnumerateRunes().Where(each => each != System.Text.Rune.ReplacementChar)).Trim();
        return title.Length > 0 ? title : null;
    }

    private static DeepLinkReturn ReturnOf(JsonElement settings, string? placement)
    {
        var (url, data) = (settings.TextAt("deep_link_return_url"), settings.TextAt("data"));
        Require(IsUrl(url, MaxReturnChars), "The launch has no valid return address.");
        Require(data is null || (data.Length <= MaxReturnChars && !data.Contains('\0')), "The launch's data is invalid.");
        Require(settings.ListAt("accept_types").Contains("ltiResourceLink", StringComparer.Ordinal), "This place accepts no LTI links.");

        // Canvas does not send accept_lineitem, and makes no column for a link in a text.
        return new(url, data, settings.At("accept_lineitem").ValueKind != JsonValueKind.False && placement != "editor_button");
    }
}
