namespace Streaming.Api.Delivery;

/// <summary>A replica's answer about a video or stream: what to serve, or a problem.</summary>
/// <param name="Resource">Set if the answer tells something about a video, and so is only for those who may watch it.</param>
public readonly record struct Answer<T>(T? Value, ProblemResult? Problem, AccessResource? Resource = null)
    where T : class;
