using VideoPlatform.Portability;

namespace VideoPlatform.Cli;

/// <param name="KeyId">Is set if the tool has created the key, and so revokes it.</param>
internal sealed record SavedLogin(Uri Url, string ApiKey, Guid? KeyId = null)
{
    public static string FilePath { get; } =
        Path.Combine(
            Variable("XDG_CONFIG_HOME")
                ?? Environment.GetFolderPath(Environment.SpecialFolder.ApplicationData, Environment.SpecialFolderOption.DoNotVerify),
            "videoplatform",
            "login.json"
        );

    public static string? Variable(string name) => Environment.GetEnvironmentVariable(name)?.Trim() is { Length: > 0 } value ? value : null;

    /// <summary>Prefers the environment. A stored key is sent only to the platform that it was stored for.</summary>
    public static SavedLogin Current()
    {
        var saved = Read();
        var url = Variable("VIDEOPLATFORM_URL") is { } given ? ParseUrl(given) : saved?.Url;
        var key = Variable("VIDEOPLATFORM_API_KEY") ?? (url == saved?.Url ? saved?.ApiKey : null);
        return url is not null && key is not null
            ? new(url, key)
            : throw new ExitException(ExitStatus.Unauthorized, "Run 'vp login', or set VIDEOPLATFORM_URL and VIDEOPLATFORM_API_KEY.");
    }

    public static Uri ParseUrl(string? text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url) && url is { Scheme: "http" or "https", UserInfo: "" }
            ? new(url, "/")
            : throw new ExitException(ExitStatus.Usage, "Give the platform's address in the form https://video.example.com.");

    /// <returns><see langword="null"/> if the file is missing or damaged.</returns>
    public static SavedLogin? Read()
    {
        try
        {
            var saved = File.Exists(FilePath)
                ? JsonSerializer.Deserialize<SavedLogin>(File.ReadAllText(FilePath), WireJson.SnakeCase)
                : null;
            return saved is { Url.IsAbsoluteUri: true, ApiKey: not null } ? saved : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    public void Save()
    {
        FileRights.CreatePrivateFolder(Path.GetDirectoryName(FilePath)!);
        var temporary = $"{FilePath}.new";
        File.Delete(temporary);
        using (var file = FileRights.CreatePrivateFile(temporary, FileMode.CreateNew, FileOptions.WriteThrough))
        {
            JsonSerializer.Serialize(file, this, WireJson.SnakeCase);
        }

        File.Move(temporary, FilePath, overwrite: true);
    }
}
