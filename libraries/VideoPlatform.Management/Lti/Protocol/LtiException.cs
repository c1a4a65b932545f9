namespace VideoPlatform.Management.Lti.Protocol;

/// <summary>A platform's message was refused, or the platform is unavailable. The text contains nothing that it has sent.</summary>
public sealed class LtiException(string reason, bool isOutage = false) : Exception(reason)
{
    public bool IsOutage => isOutage;

    public bool IsTimeout { get; init; }

    /// <summary>That of the platform's response, if there was one.</summary>
    public int? Status { get; init; }

    internal static void Require([System.Diagnostics.CodeAnalysis.DoesNotReturnIf(false)] bool holds, string reason)
    {
        if (!holds)
        {
            throw new LtiException(reason);
        }
    }
}
