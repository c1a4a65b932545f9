using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Descriptions;
using VideoPlatform.Management.Requests;
using VideoPlatform.Management.Videos;

namespace Upload.Api.Uploads;

/// <summary>
/// Collects what a form, tus metadata or the start of a session says about the video. A field that cannot be used is named in the response
/// and does not cost the upload. Only an unusable visibility is refused, because the default could show the video to more people.
/// </summary>
internal sealed class SentFields(HttpContext context)
{
    private readonly Dictionary<string, string> _texts = [];
    private readonly List<string?> _tags = [];
    private bool _hasTwoVisibilities;

    public static IReadOnlyList<string> Names { get; } = ["title", "description", "tags", "visibility"];

    /// <summary>As it was sent, valid or not.</summary>
    public string? Title => _texts.GetValueOrDefault("title");

    /// <returns>One of the <see cref="Names"/>, or <see langword="null"/>.</returns>
    public static string? Find(string name) =>
        FieldNames.KeyOf(name) switch
        {
            "tag" or "tags[]" => "tags",
            var key => Names.Contains(key) ? key : null,
        };

    /// <summary>Adds a field. A blank one counts as absent, because HTML forms send their empty inputs.</summary>
    public void Add(string name, string? value)
    {
        var field = Find(name);
        value = value?.TrimStart('\uFEFF').Trim();
        if (field is null)
        {
            context.Response.ReportIgnored(name);
        }
        else if (field == "tags")
        {
            AddTags(SplitTags(value ?? ""));
        }
        else if (!string.IsNullOrEmpty(value))
        {
            value = field == "visibility" ? value.ToLowerInvariant() : value;
            if (!_texts.TryAdd(field, value) && _texts[field] != value)
            {
                _hasTwoVisibilities |= field == "visibility";
                context.Response.ReportIgnored(name);
            }
        }
    }

    public void AddTags(IEnumerable<string?> tags) =>
        _tags.AddRange(
            tags.Where(tag => !string.IsNullOrWhiteSpace(tag))
                .Select(tag => tag?.Trim().ToLowerInvariant())
                .Except(_tags)
                .Take(FieldLimits.MaxTags + 1 - _tags.Count)
                .ToList()
        );

    /// <summary>Reports all fields as ignored, for a request that makes no video.</summary>
    public void Discard()
    {
        foreach (var name in _tags.Count > 0 ? _texts.Keys.Append("tags") : _texts.Keys)
        {
            context.Response.ReportIgnored(name);
        }
    }

    /// <summary>Ignores a visibility that was sent, unless it is private.</summary>
    public void KeepPrivate()
    {
        if (_texts.GetValueOrDefault("visibility", "private") != "private")
        {
            context.Response.ReportIgnored("visibility");
        }

        (_texts["visibility"], _hasTwoVisibilities) = ("private", false);
    }

    /// <param name="token">Its fields take precedence. Its holder can narrow the visibility, but not widen it.</param>
    /// <returns>Why the upload is refused, or <see langword="null"/>.</returns>
    public string? Read(UploadToken? token, out UploadFields fields)
    {
        fields = token?.Fields ?? UploadFields.None;
        if (token?.Replaces is not null)
        {
            Discard();
            return null;
        }

        var visibility = VisibilityNames.Find(_texts.GetValueOrDefault("visibility"));
        if (_hasTwoVisibilities)
        {
            return "visibility was sent twice with different values. Send it once.";
        }

        if (visibility is null && _texts.ContainsKey("visibility"))
        {
            return VideoPatch.VisibilityRule;
        }

        var widest = token is null
            ? Visibility.Public
            : fields.Visibility
                ?? VisibilityNames.Of(context.RequestServices.GetRequiredService<IOptions<VideoOptions>>().Value.DefaultVisibility);
        var description = _texts.GetValueOrDefault("description");
        var tags = _tags.Count > 0 ? VideoPatch.ReadTags(_tags) : null;
        fields = new(
            Keep("title", fields.Title ?? (VideoPatch.IsTitle(Title) ? Title : null)),
            Keep("description", fields.Description ?? (VideoPatch.IsDescription(description) ? description : null)),
            fields.Tags ?? tags,
            visibility >= widest ? visibility : fields.Visibility
        );
        if (_tags.Count > 0 && tags?.SequenceEqual(fields.Tags!) != true)
        {
            context.Response.ReportIgnored("tags");
        }

        Keep("visibility", fields.Visibility?.Name());

        return null;
    }

    private string? Keep(string name, string? value)
    {
        if (_texts.TryGetValue(name, out var sent) && sent != value)
        {
            context.Response.ReportIgnored(name);
        }

        return value;
    }

    /// <summary>Reads a JSON list, or tags between commas or on lines of their own.</summary>
    private static IEnumerable<string?> SplitTags(string text)
    {
        try
        {
            if (text.StartsWith('['))
            {
                return [.. JsonElement.Parse(text).EnumerateArray().Select(tag => tag.ToString())];
            }
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException)
        {
            // A tag can begin with a bracket.
        }

        return text.Split([',', '\r', '\n']);
    }
}
