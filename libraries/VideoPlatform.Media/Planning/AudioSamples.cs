using FFMpegCore;

namespace VideoPlatform.Media.Planning;

/// <summary>Finds audio that begins in mono and gets more channels, by decoding a few frames at evenly spread places.</summary>
internal static class AudioSamples
{
    private const int Packets = 4;

    /// <summary>A single frame can be a false header after a seek.</summary>
    private const int MinFrames = 2;

    /// <returns>The indexes of such streams. An MP4 is trusted, because it can be planned before its audio is fetched.</returns>
    public static async Task<IReadOnlyList<int>> WideningAsync(
        SourceProbe prober,
        string path,
        IMediaAnalysis probe,
        double seconds,
        CancellationToken ct
    )
    {
        // With these codecs, each frame declares its channels.
        var wideFrames = probe
            .Audio.Where(stream => stream is { Channels: 1, CodecName: "mp2" or "mp3" or "aac" or "aac_latm" or "ac3" or "eac3" })
            .ToDictionary(stream => stream.Index, _ => 0);
        if (wideFrames.Count == 0 || probe.Demuxer == "mov")
        {
            return [];
        }
        var intervals = PictureSamples
            .Starts(probe.StartSeconds, seconds)
            .Select(start => $"{start:0.###}%+#{Packets * probe.AudioStreams.Count}");
        var arguments = $"-select_streams a -read_intervals {string.Join(',', intervals)} -show_entries frame=stream_index,channels";
        try
        {
            await prober.ReadAsync(path, probe.Demuxer, arguments.Split(' '), Add, ct);
        }
        catch (MediaFailureException failure) when (failure.Failure.Category is FailureCategory.Media or FailureCategory.Unknown)
        {
            // A seek fails where the duration was overestimated. The places before it count.
        }
        return [.. wideFrames.Where(stream => stream.Value >= MinFrames).Select(stream => stream.Key)];

        void Add(string[] fields)
        {
            if (fields is [var index, not "1", ..] && int.TryParse(index, out var stream) && wideFrames.TryGetValue(stream, out var count))
            {
                wideFrames[stream] = count + 1;
            }
        }
    }
}
