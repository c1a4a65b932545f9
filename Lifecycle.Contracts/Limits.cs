namespace Lifecycle.Contracts;

/// <summary>Fixed limits that more than one project needs, with their reasons. Configurable limits are options.</summary>
public static class Limits
{
    /// <summary>Characters kept of a failure's detail: enough for ffmpeg's last screen, small enough for a row.</summary>
    public const int FailureDetailChars = 8 * 1024;

    /// <summary>Characters of an Idempotency-Key. A UUID has 36, and the examples in the RFC draft are shorter.</summary>
    public const int IdempotencyKeyChars = 255;

    /// <summary>File names are kept for display only.</summary>
    public const int FileNameChars = 255;

    /// <summary>An uploaded audio description: 90 minutes of stereo WAV. It arrives in one request.</summary>
    public const long AudioDescriptionBytes = 1L << 30;

    /// <summary>Rows that one relay pass publishes before it marks them. A crash publishes at most this many rows twice.</summary>
    public const int OutboxBatch = 100;

    /// <summary>Work permits that one transaction sends. More would not wake more workers in a pool of this size.</summary>
    public const int PermitsPerTransaction = 16;

    /// <summary>
    /// Deliveries of a message before the broker moves it to the unhandled queue. RabbitMQ 4.x drops it after 20 by default.
    /// </summary>
    public const int DeliveryLimit = 10;

    /// <summary>Database connections of one process. Ten processes stay below Postgres' default limit of 100, with room for psql.</summary>
    public const int DatabaseConnectionsPerProcess = 8;

    /// <summary>The minimum size of every part but the last in an S3 multipart upload (AWS: 5 MiB).</summary>
    public const int S3MinimumPartBytes = 5 * 1024 * 1024;

    /// <summary>The highest part number in an S3 multipart upload.</summary>
    public const int S3MaximumParts = 10_000;
}
