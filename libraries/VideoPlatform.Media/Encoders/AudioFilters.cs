namespace VideoPlatform.Media.Encoders;

/// <summary>Brings audio of any container to one or two channels at a constant rate.</summary>
internal static class AudioFilters
{
    /// <summary>The limit of the pan filter.</summary>
    private const int MaxChannels = 64;

    /// <summary>Keeps a sum of channels from clipping, without making a quiet one quieter.</summary>
    public const string Limiter = "alimiter=limit=0.95:level=0:attack=1";

    /// <summary>Returns the filters, each with its comma, for channels that ffmpeg would drop or refuse.</summary>
    public static string Mix(ChannelMix mix, int channels)
    {
        if (mix is ChannelMix.Ambisonic)
        {
            // The first channel hears all directions. A stereo pair can follow the square number of ambisonic ones.
            var square = (int)Math.Sqrt(channels) * (int)Math.Sqrt(channels);
            return channels == square + 2 ? $"pan=stereo|c0=c0+c{square}|c1=c0+c{square + 1},{Limiter}," : "pan=stereo|c0=c0|c1=c0,";
        }
        if (mix is ChannelMix.ByLayout && channels <= 8) // plans of earlier releases have only the number
        {
            return "";
        }
        var others = string.Concat(Enumerable.Range(2, Math.Min(channels, MaxChannels) - 2).Select(channel => $"+0.707*c{channel}"));
        return $"aformat=sample_fmts=fltp,pan=stereo|c0=c0{others}|c1=c1{others},{Limiter},";
    }

    /// <summary>Places one speaker's stream in stereo, with the gains of ITU-R BS.775.</summary>
    public static string Place(string speaker) =>
        speaker switch
        {
            "FL" or "DL" => "pan=stereo|c0=c0|c1=0*c0",
            "FR" or "DR" => "pan=stereo|c0=0*c0|c1=c0",
            "LFE" => "pan=stereo|c0=0*c0|c1=0*c0",
            [.., 'L'] => "pan=stereo|c0=0.707*c0|c1=0*c0",
            [.., 'R'] => "pan=stereo|c0=0*c0|c1=0.707*c0",
            _ => "pan=stereo|c0=0.707*c0|c1=0.707*c0",
        };

    public static string Format(int channels, int rate, string samples = "fltp") =>
        $"aformat=sample_fmts={samples}:sample_rates={rate}:channel_layouts={(channels == 1 ? "mono" : "stereo")}";

    /// <summary>
    /// Returns the arguments that decode a stream to FLAC with its timestamps. A stream can change its channels and rate, which restarts
    /// ffmpeg's filters, so none of these may count samples. The frames are short, because a gap within one would move the audio before it.
    /// </summary>
    /// <param name="number">The index among the output's audio streams.</param>
    /// <param name="filters">Applied first, each with its comma.</param>
    public static string[] Steady(int stream, int number, string filters, int channels, int rate) =>
        [
            .. $"-map 0:{stream} -c:a:{number} flac -frame_size:a:{number} 512 -sample_fmt:a:{number} s16 -filter:a:{number}".Split(' '),
            filters + Format(channels, rate),
        ];
}
