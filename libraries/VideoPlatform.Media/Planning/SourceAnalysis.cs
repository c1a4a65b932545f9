using FFMpegCore;

namespace VideoPlatform.Media.Planning;

/// <summary>The properties of a source that the planners need.</summary>
internal static class SourceAnalysis
{
    extension(IMediaAnalysis source)
    {
        /// <summary>The demuxer's name for <c>-f</c>.</summary>
        public string Demuxer => source.Format.FormatName.Split(',')[0];

        /// <summary>Declared duration to the microsecond, or 0 if unknown. FFMpegCore's own durations are cut to milliseconds.</summary>
        public double DurationSeconds => Seconds(source.Raw.Format.Duration);

        /// <summary>The first timestamp, which can be negative. FFMpegCore's own property is 0 in that case.</summary>
        public double StartSeconds => Seconds(source.Raw.Format.StartTime);

        public double EndSeconds => Math.Max(0, source.StartSeconds) + source.DurationSeconds;

        /// <summary>
        /// The main video stream, never a cover image: the default stream, then the longest, then the largest. A preview can come before
        /// the film.
        /// </summary>
        public VideoStream? Video =>
            source
                .VideoTracks.Where(stream => stream is { CodecName: not null, Width: > 0, Height: > 0 })
                .OrderByDescending(stream => stream.Disposition?.GetValueOrDefault("default") == true)
                .ThenByDescending(stream => Math.Round(source.RawOf(stream).Seconds))
                .ThenByDescending(stream => (long)stream.Width! * stream.Height!)
                .ThenBy(stream => stream.Index)
                .FirstOrDefault();

        /// <summary>All video streams except cover images, including those that ffmpeg cannot decode.</summary>
        public IEnumerable<VideoStream> VideoTracks =>
            source.VideoStreams.Where(stream => stream.Disposition?.GetValueOrDefault("attached_pic") != true);

        public VideoStream? Cover => source.VideoStreams.Except(source.VideoTracks).FirstOrDefault();

        /// <summary>The audio streams that can be decoded. Only a decoder tells the sample format.</summary>
        public IEnumerable<AudioStream> Audio =>
            source.AudioStreams.Where(stream =>
                stream is { CodecName: not null, Channels: > 0 } && source.RawOf(stream).ExtensionData.ContainsKey("sample_fmt")
            );

        public FFProbeStream RawOf(MediaStream stream) => source.Raw.Streams.First(raw => raw.Index == stream.Index);

        /// <summary>Returns the refusal of a source whose video gives no frames.</summary>
        public MediaUnusableException Undecodable(SourceHeader? header = null)
        {
            var stream = source.RawOf(source.Video ?? source.VideoTracks.First());
            var codec =
                stream.CodecName is null && header?.Tracks.GetValueOrDefault(stream.Index) is { } track
                    ? StreamProperties.Printable(track.Codec)
                    : stream.CodecLabel;
            return new($"The file's video cannot be decoded: it is damaged, or its codec, {codec}, is not supported.");
        }
    }

    private static double Seconds(string? text) => double.TryParse(text, out var seconds) ? seconds : 0;
}

internal static class PictureProperties
{
    extension(VideoStream video)
    {
        public (int Width, int Height) Size => (video.Width ?? 0, video.Height ?? 0);

        public bool IsInterlaced => video.FieldOrder is "tt" or "bb" or "tb" or "bt";

        /// <summary>Clockwise rotation in degrees, a multiple of 90. ffprobe counts counter-clockwise.</summary>
        public int ClockwiseRotation => (((int)Math.Round(-video.Rotation / 90.0) % 4) + 4) % 4 * 90;
    }
}

internal static class StreamProperties
{
    extension(FFProbeStream stream)
    {
        public double Seconds => double.TryParse(stream.Duration, out var seconds) ? seconds : 0;

        /// <summary>The codec for messages: ffmpeg's name and the container's tag, as far as they are known.</summary>
        public string CodecLabel =>
            string.Join(
                '/',
                new[] { stream.CodecName, stream.CodecTagString }
                    .Where(name => name?.Contains('[') == false)
                    .Select(Printable!)
                    .Distinct()
                    .DefaultIfEmpty("unknown")
            );

        /// <summary>Returns a field of the side data. <see cref="SourceProbe.Entries"/> must list it.</summary>
        public string? Side(string name) =>
            stream.SideData?.Select(data => data.GetValueOrDefault(name)?.ToString()).FirstOrDefault(value => value is not null);
    }

    public static string Printable(string name) =>
        string.Concat(name.Where(c => char.IsAsciiLetterOrDigit(c) || c is '_' or '/' or '-').Take(32));
}
