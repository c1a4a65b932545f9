namespace Lifecycle.Contracts.Media;

/// <summary>An uploaded audio description, and the version that needs a track of it.</summary>
/// <param name="MadeFor">The part of the video's file that it describes, unless it is as long as the whole file.</param>
/// <param name="Shown">The part that the version shows.</param>
/// <param name="SourceSeconds">The length of the video's file.</param>
public sealed record DescriptionOrder(
    string Key,
    string Language,
    SourceRange MadeFor,
    Catalogue Version,
    SourceRange Shown,
    double SourceSeconds
)
{
    public double SecondsOf(SourceRange range) => range.SecondsOf(SourceSeconds);
}

/// <param name="Range">The part of the video's file that it describes.</param>
/// <param name="Track"><see langword="null"/> if the version shows more than that.</param>
public sealed record EncodedDescription(SourceRange Range, AudioRendition? Track);
