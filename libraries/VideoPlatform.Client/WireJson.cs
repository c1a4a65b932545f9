namespace VideoPlatform.Client;

/// <summary>How the platform spells JSON: live streams and channels in camelCase, everything else in snake_case.</summary>
public static class WireJson
{
    public static JsonSerializerOptions CamelCase { get; } =
        new(JsonSerializerDefaults.Web) { DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull };

    public static JsonSerializerOptions SnakeCase { get; } = new(CamelCase) { PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower };

    public static JsonSerializerOptions For(string path) =>
        path.Split('?')[0].Split('/') switch
        {
            ["", "api", "v1", "channels", _, "access", ..] => SnakeCase, // the same bodies as for videos and playlists
            ["", "streams", ..] or ["", "api", "v1", "channels", ..] or ["", "stream", _, "status"] => CamelCase,
            _ => SnakeCase,
        };
}
