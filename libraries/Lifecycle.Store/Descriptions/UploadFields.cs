namespace Lifecycle.Store.Descriptions;

/// <summary>What an upload or its token says about the video. Null stands for the default.</summary>
public sealed record UploadFields(
    string? Title = null,
    string? Description = null,
    IReadOnlyList<string>? Tags = null,
    Visibility? Visibility = null
)
{
    public static UploadFields None { get; } = new();

    /// <summary>Only for a video that clients cannot see yet, because this updates no index and publishes no event.</summary>
    internal Task StoreAsync(NpgsqlConnection connection, Guid videoId, CancellationToken ct) =>
        this == None
            ? Task.CompletedTask
            : connection.ExecuteAsync(
                """
                update videos v set title = coalesce($2, title), description = coalesce($3, description), tags = coalesce($4, tags),
                    privacy = coalesce($5, privacy)
                where id = $1
                """,
                [videoId, Title, Description, Tags?.ToArray(), Visibility?.Name()],
                ct
            );
}
