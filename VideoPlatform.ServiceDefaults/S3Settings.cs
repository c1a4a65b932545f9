using System.Data.Common;
using System.Globalization;
using Amazon.Runtime;
using Amazon.S3;

namespace VideoPlatform.ServiceDefaults;

/// <summary>
/// Reads the connection string of an S3 store, which docs/administering/stores.md describes. No message quotes it: it has secrets.
/// </summary>
public sealed class S3Settings
{
    private readonly DbConnectionStringBuilder _parts = [];
    private readonly AWSCredentials? _keys;
    private readonly bool _isPathStyle;
    private readonly int _timeoutSeconds;
    private readonly string _endpoint;

    /// <exception cref="FormatException">A value is missing or wrong.</exception>
    public S3Settings(string connectionString)
    {
        try
        {
            _parts.ConnectionString = connectionString.TrimStart('\uFEFF'); // of a secret that was read from a file
        }
        catch (ArgumentException)
        {
            throw Wrong("must have the form Endpoint=URL;AccessKey=...;SecretKey=...");
        }

        _endpoint =
            Uri.TryCreate(Value("Endpoint"), UriKind.Absolute, out var url) && url.Scheme is "http" or "https"
                ? url.OriginalString
                : throw Wrong("needs an Endpoint that begins with https:// or http://.");
        _isPathStyle = Choice("Addressing", "path", "virtual") == "path";
        _timeoutSeconds =
            int.TryParse(Value("TimeoutSeconds") ?? "30", CultureInfo.InvariantCulture, out var seconds) && seconds is >= 1 and <= 3600
                ? seconds
                : throw Wrong("needs TimeoutSeconds from 1 to 3600.");
        // The chain must be asked for. Otherwise a misspelled key would make the platform act under the machine's role.
        if (Choice("Credentials", "keys", "chain") == "keys")
        {
            _keys = (Value("AccessKey"), Value("SecretKey"), Value("SessionToken")) switch
            {
                ({ } access, { } secret, { } token) => new SessionAWSCredentials(access, secret, token),
                ({ } access, { } secret, null) => new BasicAWSCredentials(access, secret),
                _ => throw Wrong("needs AccessKey and SecretKey, or Credentials=chain."),
            };
        }
    }

    public static IReadOnlyList<string> Keys { get; } =
    ["Endpoint", "Bucket", "Region", "Addressing", "AccessKey", "SecretKey", "SessionToken", "Credentials", "TimeoutSeconds"];

    public string Bucket => Value("Bucket") ?? "videoplatform";

    public string Region => Value("Region") ?? "us-east-1";

    /// <summary>Services ignore an unknown key. The preflight command reports it.</summary>
    public bool HasUnknownKey => _parts.Count > Keys.Count(_parts.ContainsKey);

    /// <summary>Opens a client that sends checksums only where they are required, because many servers refuse them.</summary>
    public AmazonS3Client Open()
    {
        AmazonS3Config config = new()
        {
            ServiceURL = _endpoint,
            ForcePathStyle = _isPathStyle,
            AuthenticationRegion = Region,
            RequestChecksumCalculation = RequestChecksumCalculation.WHEN_REQUIRED,
            ResponseChecksumValidation = ResponseChecksumValidation.WHEN_REQUIRED,
            Timeout = TimeSpan.FromSeconds(_timeoutSeconds),
            MaxErrorRetry = 2,
        };
        return _keys is null ? new PlainS3Client(config) : new PlainS3Client(_keys, config);
    }

    private static FormatException Wrong(string rule) => new($"The S3 connection string {rule} See docs/administering/stores.md.");

    private string? Value(string name) => _parts.TryGetValue(name, out var given) ? (string)given : null;

    /// <param name="allowed">The first is the default.</param>
    private string Choice(string name, params string[] allowed) =>
        Array.Find(allowed, value => value.Equals(Value(name) ?? allowed[0], StringComparison.OrdinalIgnoreCase))
        ?? throw Wrong($"allows only {string.Join(" or ", allowed)} for {name}.");
}
