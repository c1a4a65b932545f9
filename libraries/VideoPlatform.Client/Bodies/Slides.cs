namespace VideoPlatform.Client;

/// <param name="Start">Seconds.</param>
/// <param name="Text">In lines. The heading is the first.</param>
/// <param name="Approved">Whether viewers see it, and searches find it.</param>
public sealed record SlideInfo(Guid Id, double Start, string Heading, string Text, bool Approved);

/// <param name="Status">Of the search for slides: none, queued, processing, paused, failed or completed.</param>
/// <param name="CanFind">Whether a worker has Tesseract.</param>
/// <param name="Job">Null once it is completed or cancelled.</param>
public sealed record SlideList(string Status, bool CanFind, IReadOnlyList<SlideInfo> Slides, Job? Job = null);

/// <summary>A slide as viewers get it.</summary>
/// <param name="Picture">The address of a JPEG.</param>
public sealed record SlideAddress(double Start, string Heading, string Picture);
