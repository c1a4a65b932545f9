namespace EndToEnd.Tests.Browser;

internal static class VideoState
{
    /// <summary>Statements that return the state of <c>video</c>, for the message of a timeout.</summary>
    public const string Script = """
        if (!video?.buffered) return `no player: ${document.body?.innerText.slice(0, 200)}`;
        const { buffered, currentTime, paused, readyState, videoHeight, error } = video;
        const ranges = Array.from(buffered, (_, i) => [buffered.start(i), buffered.end(i)]);
        return JSON.stringify({ currentTime, paused, readyState, videoHeight, ranges, error: error?.message });
        """;
}
