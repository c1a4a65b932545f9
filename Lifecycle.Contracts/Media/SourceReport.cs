namespace Lifecycle.Contracts.Media;

/// <summary>Something of the source that viewers do not get, or a difference between source and output.</summary>
/// <param name="Code">A stable name, such as <c>subtitles_left_out</c>.</param>
/// <param name="Message">Plain text. It contains no title, name or tag from the file, because the report is public.</param>
public sealed record MediaWarning(string Code, string Message);

/// <summary>What became of a stream or property of the source.</summary>
/// <param name="Subject">For example <c>stream 1</c> or <c>chapters</c>.</param>
/// <param name="Outcome">kept, converted or left_out.</param>
/// <param name="Warning">The code of the warning that this causes, if any.</param>
public sealed record SourceEntry(string Subject, string Outcome, string Detail, string? Warning = null);

/// <summary>A figure of the source beside that of the output. Lengths are in seconds.</summary>
public sealed record SourceComparison(string Name, double Source, double Output, bool Matches);
