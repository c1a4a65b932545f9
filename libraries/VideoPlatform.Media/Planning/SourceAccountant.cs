using FFMpegCore;
using Lifecycle.Contracts.Media;

namespace VideoPlatform.Media.Planning;

/// <summary>What planning has read of a source.</summary>
/// <param name="Probe">The file that is encoded: <paramref name="Original"/>, or its normalized copy. Samples and index are of it.</param>
internal sealed record SourceReading(
    IMediaAnalysis Original,
    SourceHeader Header,
    IMediaAnalysis Probe,
    PictureSamples? Samples,
    SourceIndex Index
)
{
    public NormalizedSource? Normalized { get; init; }

    public MediaFile? Cover { get; init; }

    public SourceMotion? Motion { get; init; }

    /// <summary>The original's audio streams that begin in mono and get more channels.</summary>
    public IReadOnlyList<int> Widening { get; init; } = [];

    /// <summary>Returns the index that a stream of the original has in the file that is encoded, or -1.</summary>
    public int IndexOf(int stream) => Normalized?.Streams.IndexOf(stream) ?? stream;

    public bool IsEmpty(int stream) => Index.Streams.GetValueOrDefault(IndexOf(stream)) is { Count: 0, MissingTimes: 0 };
}

/// <summary>Says what a plan does with each stream and property of its source. The report is public, so it quotes no tags.</summary>
internal sealed class SourceAccountant(SourceReading source, MediaPlan plan, string? copyRefusal)
{
    private readonly IMediaAnalysis _file = source.Original;

    public SourceAccount Account() =>
        new(
            [.. _file.Raw.Streams.Select(Stream), .. Properties().OfType<SourceEntry>()],
            plan.Settings.Trims ? plan.DurationSeconds : Duration(),
            Aspect()
        );

    private static SourceEntry Converted(string subject, string detail, string? warning = null) =>
        new(subject, "converted", detail, warning);

    private static SourceEntry LeftOut(string subject, string detail, string? warning = null) => new(subject, "left_out", detail, warning);

    private SourceEntry Stream(FFProbeStream stream)
    {
        var (subject, codec) = ($"stream {stream.Index}", stream.CodecLabel);
        var track = plan.Audio.FirstOrDefault(track => track.Inputs.Any(input => input.StreamIndex == source.IndexOf(stream.Index)));
        return stream.CodecType switch
        {
            "video" when stream.Index == _file.Video?.Index => Converted(subject, $"The {codec} video became the renditions."),
            "audio" when track is not null => Audio(subject, stream, track),
            "video" when stream.Index == _file.Cover?.Index && plan.Video is null => plan.Cover is null
                ? LeftOut(subject, "The cover image was left out: it cannot be decoded.", WarningCodes.Cover)
                : Converted(subject, "The cover image became the poster."),
            "video" when _file.VideoTracks.All(video => video.Index != stream.Index) => LeftOut(
                subject,
                "The attached image is not needed for the poster."
            ),
            "video" or "audio" when source.IsEmpty(stream.Index) => LeftOut(subject, "The stream is empty."),
            "video" => Lost("Video", "only one video stream is published", WarningCodes.Video),
            "audio" when _file.Audio.Any(audio => audio.Index == stream.Index) => Lost(
                "Audio",
                $"at most {plan.Settings.MaxAudioTracks} tracks are published",
                WarningCodes.Audio
            ),
            "audio" => Lost("Audio", "it cannot be decoded", WarningCodes.Audio),
            "subtitle" when plan.Source.Subtitles?.Tracks.Any(text => text.Stream == stream.Index) == true => Converted(
                subject,
                $"The {codec} subtitles become a caption track, in a job of their own."
            ),
            "subtitle" when stream.CodecName == "eia_608" => Lost("Caption", "the video changes its speed", WarningCodes.Captions),
            "subtitle" => Lost("Subtitle", "only text subtitles at a constant speed are supported", WarningCodes.Subtitles),
            "data" or "attachment" => LeftOut(subject, "Data streams and attachments are not published."),
            _ => LeftOut(subject, $"Stream {stream.Index} was left out: its type is unknown.", WarningCodes.Stream),
        };

        SourceEntry Lost(string kind, string reason, string code) =>
            LeftOut(subject, $"{kind} {subject} ({codec}) was left out: {reason}.", code);
    }

    private SourceEntry Audio(string subject, FFProbeStream stream, AudioTrackPlan track)
    {
        var made = $"{track.Name}, in {(track.Channels == 1 ? "mono" : "stereo")} throughout";
        return source.Normalized?.Damaged.Contains(stream.Index) == true
                ? Converted(subject, $"Parts of audio {subject} are damaged and could not be decoded.", WarningCodes.Damaged)
            : AudioSources.MixOf(_file.Audio.First(audio => audio.Index == stream.Index)) is ChannelMix.Ambisonic
                ? Converted(subject, $"Ambisonic audio {subject} is heard without its directions.", WarningCodes.SpatialAudio)
            : Converted(
                subject,
                $"The {stream.Channels}-channel {stream.CodecLabel} audio became {(track.Parts is null ? "" : "part of ")}{made}."
            );
    }

    private IEnumerable<SourceEntry?> Properties() =>
        [
            LeftOut("tags", "Tags are not published, except the title and language of a track."),
            _file.Chapters.Count switch
            {
                0 => null,
                <= VideoChapter.MaxCount => new("chapters", "kept", "The chapters are published with their titles."),
                _ => LeftOut("chapters", $"The chapters after the first {VideoChapter.MaxCount} were left out.", WarningCodes.Chapters),
            },
            !source.Header.ChangesSpeed ? null
            : source.Header.IsRetimed ? Converted("speed", "The speed changes of the edit list were applied.")
            : LeftOut("speed", "The speed changes were left out: the edit list is too complex.", WarningCodes.Speed),
            plan is { Video: not null, Settings.CopiesVideo: true } ? SourceAccount.TopRendition(copyRefusal) : null,
            .. plan.Video is { } video
                ? [.. Conversions(video, video.Picture), .. Losses(_file.RawOf(_file.Video!), source.Samples!)]
                : (SourceEntry?[])[],
        ];

    private IEnumerable<SourceEntry?> Conversions(VideoPlan video, PictureFormat picture) =>
        [
            picture.Crop is { } crop ? Converted("crop", $"The frames were cropped to {crop.Width}x{crop.Height}.") : null,
            picture.Interlaced ? Converted("interlacing", "The frames were deinterlaced.") : null,
            picture.Orientation is not null ? Converted("rotation", "The frames were turned upright.") : null,
            picture.HasAlpha ? Converted("alpha", "Transparent parts became black.")
            : source.Index.Alpha is AlphaFrames.Interrupted && GeometryPlanner.HasAlpha(_file.Video!)
                ? LeftOut("alpha", "Only some frames have transparency. They are shown without it.")
            : null,
            picture.ChangesSize
                ? Converted("aspect", "Frames of another shape got black bars.")
                : new("aspect", "kept", "The pixels are square."),
            picture.Grid is not null ? Converted("frame rate", $"The rate was reduced to {video.FrameRate} fps.")
            : video.Segments.Any(segment => segment.Repeats is not null)
                ? Converted("frame rate", $"Gaps between frames were filled with repeats at {video.FrameRate} fps.")
            : new("frame rate", "kept", $"{video.FrameRate} fps."),
            picture.Conversion switch
            {
                ColourConversion.None => new("colour", "kept", $"The matrix is {picture.Colours.Matrix}."),
                ColourConversion.Pq or ColourConversion.Hlg => Converted("colour", "HDR was tone-mapped to BT.709."),
                _ => Converted("colour", $"The colours became {picture.Colours.Matrix} in limited range."),
            },
        ];

    private IEnumerable<SourceEntry?> Losses(FFProbeStream video, PictureSamples samples) =>
        [
            samples.HasCaptions ? Converted("captions", "CEA-608 captions become a caption track, in a job of their own.") : null,
            video.Side("projection") is not (null or "rectilinear")
                ? LeftOut(
                    "projection",
                    "The spherical projection was left out: the 360-degree video is shown flat.",
                    WarningCodes.Spherical
                )
                : null,
            video.Side("type") is not (null or "2D")
                ? LeftOut("3D", "The 3D layout was left out: the frames are shown as they are stored.", WarningCodes.Stereoscopic)
                : null,
            source.Header.Tracks.GetValueOrDefault(video.Index)?.IsCropped == true && video.Side("crop_top") is null
                ? LeftOut("crop", "The crop was left out, so borders are visible: it needs ffmpeg 7.1 or later.", WarningCodes.Crop)
                : null,
            samples.Matrices.Count > 1
                ? LeftOut("rotation", "The rotation changes within the video. Only the first one was applied.", WarningCodes.Rotation)
                : null,
            source.Index.Aspects is { AreTooMany: true }
                ? LeftOut(
                    "aspect changes",
                    $"The aspect changes {AspectChanges.Max} times or more, so parts can be distorted.",
                    WarningCodes.Aspect
                )
                : null,
            video.Side("dv_profile") == "5"
            || video.ColorSpace is "ycgco" or "ictcp"
            || video.ColorTransfer is "linear" or "log100" or "log316" or "smpte428"
                ? LeftOut("colour space", "The colour space is not supported, so colours can be wrong.", WarningCodes.Colour)
                : null,
        ];

    /// <summary>Returns the declared duration, or that of the packets where a container only estimates it.</summary>
    private double Duration()
    {
        if (source.Header.ChangesSpeed)
        {
            return source.Header.Tracks.Values.Max(track => track.Edits.Sum(edit => edit.Seconds));
        }
        var declared = _file.DurationSeconds;
        if (declared <= 0 || _file.Demuxer is not ("mov" or "matroska" or "avi" or "mxf" or "gif" or "flac") || HasLongerExtra())
        {
            return plan.DurationSeconds;
        }
        // Some containers count from 0, others from the first timestamp.
        var start = source.Normalized is null ? VideoPlan.SecondsOf(plan.OriginTicks) : _file.StartSeconds;
        return new[] { declared, declared - start }.MinBy(seconds => Math.Abs(seconds - plan.DurationSeconds));
    }

    /// <summary>Subtitles that outlast the film count in the container's duration.</summary>
    private bool HasLongerExtra() =>
        source.Probe.Raw.Streams.Any(stream =>
            stream.CodecType == "subtitle"
            && (source.Index.Streams.GetValueOrDefault(stream.Index)?.End ?? (stream.Seconds * VideoPlan.Timescale))
                > plan.OriginTicks + ((plan.DurationSeconds + 0.1) * VideoPlan.Timescale)
        );

    private double? Aspect()
    {
        if (plan.Video?.Picture is not { } picture)
        {
            return null;
        }
        var size = source.Samples!.Largest ?? GeometryPlanner.SizeOf(_file.Video!, GeometryPlanner.CropOf(_file));
        var aspect = size.Width * size.Aspect / size.Height;
        var orientation = picture.Orientation ?? GeometryPlanner.OrientationOf(_file.RawOf(_file.Video!).Side("displaymatrix"));
        return orientation?.Transposes == true ? 1 / aspect : aspect;
    }
}
