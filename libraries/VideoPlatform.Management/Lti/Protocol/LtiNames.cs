namespace VideoPlatform.Management.Lti.Protocol;

/// <summary>Names from LTI Core 1.3, Deep Linking 2.0, Assignment and Grade Services 2.0 and Dynamic Registration 1.0.</summary>
internal static class LtiNames
{
    public const string Version = "1.3.0";
    public const string Claim = "https://purl.imsglobal.org/spec/lti/claim/";
    public const string DeepLinkClaim = "https://purl.imsglobal.org/spec/lti-dl/claim/";
    public const string GradeClaim = "https://purl.imsglobal.org/spec/lti-ags/claim/endpoint";
    public const string ScoreScope = "https://purl.imsglobal.org/spec/lti-ags/scope/score";
    public const string ResultScope = "https://purl.imsglobal.org/spec/lti-ags/scope/result.readonly";
    public const string ToolConfiguration = "https://purl.imsglobal.org/spec/lti-tool-configuration";
    public const string Roles = "http://purl.imsglobal.org/vocab/lis/v2/";
    public const string Membership = $"{Roles}membership";
    public const string CanvasPlacementClaim = "https://www.instructure.com/placement";
    public const string HistoryVariable = "$Context.id.history";

    // Our custom parameters. Platforms change capitals and hyphens in such names.
    public const string LinkParameter = "link";
    public const string HistoryParameter = "context_history";
}
