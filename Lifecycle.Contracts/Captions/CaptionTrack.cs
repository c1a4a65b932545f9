using System.Text.Json.Serialization;

namespace Lifecycle.Contracts.Captions;

/// <summary>Where a track comes from. It never replaces a track of a later member.</summary>
public enum CaptionOrigin
{
    Automatic,
    Embedded,
    Owner,
}

/// <param name="Language">In the spelling of <see cref="LanguageTags.Normalize"/>. A video has one track for each.</param>
/// <param name="Label">The name in a player's menu.</param>
public sealed record CaptionTrack(string Language, string Label)
{
    public const int MaxFileBytes = 10_000_000;
    public const int MaxPerVideo = 50;
    public const int MaxLabelChars = 80;
    public const string AutomaticMark = " (automatic)";

    /// <summary>In lower case, because the gateway caches no other addresses.</summary>
    public string PlaylistName => $"captions-{Language.ToLowerInvariant()}";

    /// <summary>Whether it also describes sounds, for the deaf and hard of hearing. Its tag or its label says so.</summary>
    [JsonIgnore]
    public bool IsSdh =>
        Language.Split("-x-") is [_, "sdh" or "cc" or "CC"]
        || Label.Split([' ', '(', ')', '[', ']', ',', '-']).Any(word => word is "SDH" or "CC");

    [JsonIgnore]
    public bool IsDescriptions => DescriptionTags.Matches(Language);

    public static CaptionTrack Automatic(string language) => new(language, LanguageTags.NameOf(language) + AutomaticMark);

    /// <summary>Names the track's only segment.</summary>
    public string SegmentOf(int version) => $"v{version}-{PlaylistName}.vtt";
}
