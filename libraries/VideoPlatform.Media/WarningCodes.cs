namespace VideoPlatform.Media;

/// <summary>The codes of a video's warnings. Clients depend on them; docs/media/formats.md explains each.</summary>
internal static class WarningCodes
{
    public const string Video = "video_left_out";
    public const string Audio = "audio_left_out";
    public const string Stream = "stream_left_out";
    public const string Subtitles = "subtitles_left_out";
    public const string Captions = "captions_left_out";
    public const string Chapters = "chapters_left_out";
    public const string Cover = "cover_left_out";
    public const string Spherical = "spherical_left_out";
    public const string Stereoscopic = "stereoscopic_left_out";
    public const string SpatialAudio = "spatial_audio_left_out";
    public const string SilentTrack = "default_audio_silent";
    public const string OppositePhase = "audio_channels_cancel";
    public const string Crop = "crop_ignored";
    public const string Speed = "speed_ignored";
    public const string Rotation = "rotation_ignored";
    public const string Colour = "colour_unsupported";
    public const string Damaged = "source_damaged";
    public const string Duration = "duration_mismatch";
    public const string AudioLength = "audio_length_mismatch";
    public const string Aspect = "aspect_mismatch";
}
