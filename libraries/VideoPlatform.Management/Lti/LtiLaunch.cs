namespace VideoPlatform.Management.Lti;

/// <summary>Where the response to a deep linking request goes.</summary>
/// <param name="Data">The platform's own value, which the response repeats.</param>
public sealed record DeepLinkReturn(string Url, string? Data, bool TakesGrades);

/// <summary>What a platform has signed about a person and a course.</summary>
public sealed record LtiLaunch(Guid PlatformId, string DeploymentId, string Subject, string ContextId, string CourseName)
{
    public string? PersonName { get; init; }

    public bool IsInstructor { get; init; }

    /// <summary>An admin of the platform who picks content for a course without being in it. That gives no role or membership.</summary>
    public bool IsGuest { get; init; }

    /// <summary>The courses from which this one was copied, the most recent first.</summary>
    public IReadOnlyList<string> History { get; init; } = [];

    public Guid? LinkId { get; init; }

    /// <summary>The address of the gradebook's column, if the person is a learner whose score may be sent.</summary>
    public string? LineItem { get; init; }

    /// <summary>Whether the link has such a column, even for an instructor, or is being picked for one.</summary>
    public bool HasColumn { get; init; }

    /// <summary>Whether the tool may also read that column.</summary>
    public bool SharesResults { get; init; }

    public DeepLinkReturn? Return { get; init; }
}
