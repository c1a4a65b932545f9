namespace VideoPlatform.OpenApi;

/// <summary>The credentials of all services.</summary>
public static class SecuritySchemes
{
    public const string Bearer = "bearer";
    public const string ApiKey = "api_key";
    public const string UploadTokenInHeader = "upload_token";
    public const string UploadTokenInAddress = "upload_token_in_address";

    internal static OpenApiSecurityScheme Of(string name) =>
        name switch
        {
            Bearer => Token("The token of a login.", "JWT"),
            ApiKey => Key("An account's API key.", ParameterLocation.Header, "X-API-Key"),
            UploadTokenInHeader => Token("An upload token. It can use only its own upload."),
            UploadTokenInAddress => Key("An upload token, for HTML forms.", ParameterLocation.Query, "token"),
            "writer" => Token("For workers, which store videos."),
            "operator" => Token("For operators."),
            "node" => Token("For storage nodes."),
            _ => throw new ArgumentException($"{name} is not described.", nameof(name)),
        };

    private static OpenApiSecurityScheme Token(string description, string? format = null) =>
        new()
        {
            Type = SecuritySchemeType.Http,
            Scheme = "bearer",
            BearerFormat = format,
            Description = description,
        };

    private static OpenApiSecurityScheme Key(string description, ParameterLocation location, string name) =>
        new()
        {
            Type = SecuritySchemeType.ApiKey,
            In = location,
            Name = name,
            Description = description,
        };
}
