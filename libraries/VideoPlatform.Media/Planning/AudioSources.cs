using FFMpegCore;

namespace VideoPlatform.Media.Planning;

/// <summary>Finds which of a source's audio streams make up a track, and how their channels are mixed.</summary>
internal static class AudioSources
{
    /// <summary>Editors store each speaker in its own stream. Such neighbours are one track, if left and right are among them.</summary>
    public static IEnumerable<List<AudioStream>> Tracks(IEnumerable<AudioStream> streams)
    {
        for (var left = streams.ToList(); left.Count > 0; )
        {
            HashSet<string> speakers = [];
            var isDownmix = SpeakerOf(left[0]) is "DL" or "DR";
            var run = left.TakeWhile(stream => SpeakerOf(stream) is { } name && (name is "DL" or "DR") == isDownmix && speakers.Add(name))
                .ToList();
            if (run.Count == 3 && SpeakerOf(run[1]) != "FC")
            {
                run = [.. run.TakeWhile(stream => SpeakerOf(stream) != "FC")]; // mono beside a stereo pair is a track of its own
            }
            var count = run.Count(stream => SpeakerOf(stream) is "FL" or "FR" or "DL" or "DR") == 2 ? run.Count : 1;
            yield return left[..count];
            left = left[count..];
        }
    }

    /// <returns>ffmpeg's name of a single channel's speaker, or <see langword="null"/>.</returns>
    public static string? SpeakerOf(AudioStream stream) =>
        stream.ChannelLayout?.Split('(', ')') switch
        {
            ["mono"] => "FC",
            ["1 channels ", var name, ""] => name,
            _ => null,
        };

    public static ChannelMix MixOf(AudioStream stream) =>
        stream.ChannelLayout switch
        {
            { } layout when layout.StartsWith("ambisonic", StringComparison.Ordinal) => ChannelMix.Ambisonic,
            null or "" or "unknown" => stream.Channels > 2 ? ChannelMix.Discrete : ChannelMix.ByLayout,
            // ffmpeg refuses to mix many of the layouts that have no name.
            var layout when stream.Channels > 1 && (layout.Contains("channels") || layout == "binaural") => ChannelMix.Discrete,
            _ => stream.Channels > 8 ? ChannelMix.Discrete : ChannelMix.ByLayout,
        };
}
