namespace VideoPlatform.Client;

/// <param name="Kind">playlist or channel.</param>
/// <param name="Role">viewer or editor, if a grant gives the caller access.</param>
public sealed record CourseInfo(string Id, string Kind, string Title, string Url, AuthorInfo? Author, string? Role);

public sealed record CourseList(IReadOnlyList<CourseInfo> Courses, string? Next);
