using System.Security.Cryptography;
using System.Text;
using Amazon.S3;
using Lifecycle.Contracts;
using Microsoft.Extensions.Configuration;
using VideoPlatform.ServiceDefaults;

namespace VideoPlatform.Backup;

/// <summary>The stores of one platform. The databases are opened as their owner.</summary>
internal sealed class PlatformStores : IAsyncDisposable
{
    public const string ChunkCredentialSetting = "ChunkStore:Credential";
    public const string AccountSecretSetting = "Accounts:Secret";

    /// <summary>A session of a backup waits this long for deletions that are in progress, or for another backup.</summary>
    private const string LockTimeout = "2min";

    private const string SessionSettings =
        $"set idle_in_transaction_session_timeout = 0; set statement_timeout = 0; set lock_timeout = '{LockTimeout}'";

    private readonly IConfiguration _settings;
    private readonly AmazonS3Client _s3;

    public PlatformStores(IConfiguration settings)
    {
        _settings = settings;
        Videos = Open(PlatformDatabase.Videos);
        Chunks = Open(PlatformDatabase.Chunks);
        S3Settings storage = new(ConnectionStringOf("storage"));
        _s3 = storage.Open();
        Objects = new(_s3, new(storage.Bucket));
        Nodes = new(Chunks, settings[ChunkCredentialSetting]);
    }

    public NpgsqlDataSource Videos { get; }

    public NpgsqlDataSource Chunks { get; }

    public ObjectStore Objects { get; }

    public ChunkNodes Nodes { get; }

    /// <summary>
    /// Recognizes <c>Accounts:Secret</c>, without which a backup's API keys, stream keys and webhook secrets cannot be used. The secret
    /// has at least 32 characters, so it cannot be guessed from this. Null if the setting is not known here.
    /// </summary>
    public string? AccountSecretMark =>
        _settings[AccountSecretSetting] is { Length: > 0 } secret
            ? Convert.ToHexStringLower(HMACSHA256.HashData(Encoding.UTF8.GetBytes(secret), "backup"u8))[..16]
            : null;

    public string ConnectionStringOf(PlatformDatabase database) => ConnectionStringOf(database.Name);

    /// <summary>Opens a database of the platform's server. Each backup's statements can take any time.</summary>
    public static NpgsqlDataSource Open(string connectionString) => new NpgsqlDataSourceBuilder(
            new NpgsqlConnectionStringBuilder(connectionString)
            {
                ApplicationName = DataFormat.SessionName("backup"),
                CommandTimeout = 0,
                KeepAlive = 15,
            }
                .ToPrimary()
                .ConnectionString
        ).BeginSessionsWith(SessionSettings).Build();

    /// <summary>Opens the same platform again, after its databases were replaced.</summary>
    public PlatformStores Reopen() => new(_settings);

    public async ValueTask DisposeAsync()
    {
        await Videos.DisposeAsync();
        await Chunks.DisposeAsync();
        _s3.Dispose();
    }

    private NpgsqlDataSource Open(PlatformDatabase database) => Open(ConnectionStringOf(database));

    private string ConnectionStringOf(string name) =>
        _settings.GetConnectionString(name)
        ?? throw new CommandException(
            $"ConnectionStrings:{name} is not set, and no platform of ./run was found that bundles this store. "
                + "Start one, or name it with --state; see --help."
        );
}
