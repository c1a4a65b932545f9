using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace VideoPlatform.Cli.Folders;

/// <summary>The JSON file beside a video.</summary>
/// <param name="Filename">The name on the platform, if it is not the file's.</param>
/// <param name="CreatedAt">Orders the uploads, and becomes the video's original date.</param>
/// <param name="CaptionLabels">By language.</param>
/// <param name="EmbeddedCaptions">False if the subtitles within the file are not to be extracted.</param>
/// <param name="AutomaticCaptions">The languages whose files come from speech recognition, and have not been checked.</param>
/// <param name="AudioDescriptions">By language, the part of the file that each was made for.</param>
/// <param name="CorrectAudio">Whether the faults that the platform finds in the audio are corrected.</param>
/// <param name="DescriptionWrittenFor">Takes the place of the shift, if cuts have a part in what the timestamps mean.</param>
internal sealed record VideoSidecar(
    string? Title = null,
    string? Description = null,
    [property: JsonConverter(typeof(TagListConverter))] string[]? Tags = null,
    string? Language = null,
    string? Visibility = null,
    bool? AllowDownload = null,
    JsonObject? Metadata = null,
    string? Filename = null,
    [property: JsonConverter(typeof(YearFirstDateConverter))] DateTimeOffset? CreatedAt = null,
    SidecarTrim? Trim = null,
    IReadOnlyList<ChapterInfo>? Chapters = null,
    IReadOnlyDictionary<string, string>? CaptionLabels = null,
    double? DescriptionShift = null,
    bool? EmbeddedCaptions = null,
    UntrimmedSidecar? Untrimmed = null,
    IReadOnlyList<string>? AutomaticCaptions = null,
    IReadOnlyDictionary<string, SidecarTrim>? AudioDescriptions = null,
    bool? CorrectAudio = null,
    SidecarTrim? DescriptionWrittenFor = null
);

/// <summary>What returns when a trim is undone, in the times of the whole file.</summary>
/// <param name="Captions">WebVTT by language.</param>
internal sealed record UntrimmedSidecar(IReadOnlyList<ChapterInfo>? Chapters = null, IReadOnlyDictionary<string, string>? Captions = null);

internal sealed record SidecarTrim(double Start = 0, double? End = null, IReadOnlyList<CutInfo>? Cuts = null)
{
    /// <summary>Leaves out an empty list, which an earlier release would refuse.</summary>
    public static SidecarTrim Of(double start, double? end, IReadOnlyList<CutInfo>? cuts) => new(start, end, cuts is [_, ..] ? cuts : null);
}

/// <param name="Videos">Paths from the folder of the playlists' file.</param>
internal sealed record FolderPlaylist(string Title, IReadOnlyList<string?> Videos, string? Description = null, string? Visibility = null);

/// <summary>Also reads text with commas, as the API's uploads do.</summary>
internal sealed class TagListConverter : JsonConverter<string[]>
{
    public override string[]? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.TokenType == JsonTokenType.String
            ? reader.GetString()!.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            :
            [
                .. JsonElement
                    .ParseValue(ref reader)
                    .EnumerateArray()
                    .Select(tag => tag.ValueKind is JsonValueKind.String or JsonValueKind.Number ? $"{tag}" : throw new JsonException()),
            ];

    public override void Write(Utf8JsonWriter writer, string[] value, JsonSerializerOptions options) =>
        JsonSerializer.Serialize(writer, value, options);
}

/// <summary>Reads any date that begins with its year, because 01/02/2026 is ambiguous.</summary>
internal sealed class YearFirstDateConverter : JsonConverter<DateTimeOffset>
{
    public override DateTimeOffset Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.GetString() is { } text && text.Take(4).All(char.IsAsciiDigit) && DateTimeOffset.TryParse(text, out var date)
            ? date
            : throw new JsonException();

    public override void Write(Utf8JsonWriter writer, DateTimeOffset value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value);
}
