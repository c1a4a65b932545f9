namespace VideoPlatform.Web.Lti;

// The bodies of the routes that only these pages call.

public sealed record LtiLoginStep(string Url, string State, string NonceVerifier);

public sealed record LtiVisit(
    string State,
    bool CanShare,
    bool IsConnected,
    bool IsGraded,
    Guid? UseId,
    SharedInfo? Content,
    Guid? CourseId,
    string? Owner,
    bool? SuggestsGrade,
    bool? IsGuest,
    Guid? AccountId,
    bool? NeedsCode = null
);

public sealed record LtiChoiceInfo(string Kind, string Id, string Title, DateTimeOffset CreatedAt, bool IsGraded, string? Poster);

public sealed record LtiChoiceList(IReadOnlyList<LtiChoiceInfo> Choices);

public sealed record LtiUseList(IReadOnlyList<LtiUseInfo> Uses, string? Next);

public sealed record LtiCourseList(IReadOnlyList<LtiCourseInfo> Courses, string? Next);

public sealed record LtiConnectionList(IReadOnlyList<string> Platforms);

public sealed record LtiCodeInfo(string Code);
