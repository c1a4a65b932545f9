namespace VideoPlatform.Client;

/// <param name="Kind">playlist or channel.</param>
/// <param name="Role">viewer or editor, if a grant gives the caller access.</param>
public sealed record CourseInfo(string Id, string Kind, string Title, string Url, AuthorInfo? Author, string? Role)
{
    /// <summary>The number of its videos that the caller can watch.</summary>
    public int Lessons { get; init; }

    /// <summary>Those of the last 7 days that the caller has not begun.</summary>
    public int NewLessons { get; init; }
    public int Finished { get; init; }

    /// <summary>The address of a picture.</summary>
    public string? Cover { get; init; }
    public bool Editable { get; init; }
    public bool IsLive { get; init; }
}

public sealed record CourseList(IReadOnlyList<CourseInfo> Courses, string? Next);
