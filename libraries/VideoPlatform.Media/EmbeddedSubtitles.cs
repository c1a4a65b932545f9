namespace VideoPlatform.Media;

/// <summary>The subtitles of a source that can become caption tracks.</summary>
/// <param name="OriginSeconds">The time in the container that is 0 for viewers of the untrimmed video.</param>
public sealed record EmbeddedSubtitles(string Demuxer, double OriginSeconds, IReadOnlyList<EmbeddedTrack> Tracks);

/// <param name="Stream">Its index, or <see langword="null"/> for CEA-608 within the video's frames.</param>
/// <param name="Codec">ffmpeg's name.</param>
public sealed record EmbeddedTrack(int? Stream, string Codec, string Language, string? Title);
