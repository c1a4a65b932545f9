using VideoPlatform.Management.Offers;

namespace VideoPlatform.Management.Sharing;

/// <summary>A kind of content that has grants. Its name leads to its table, its column, its routes and its audit actions.</summary>
public sealed class SharedKind
{
    private SharedKind(string name) => Name = name;

    public static SharedKind Video { get; } = new("video");

    public static SharedKind Playlist { get; } = new("playlist");

    public static SharedKind Channel { get; } = new("channel");

    public string Name { get; }
}

/// <summary>The video, playlist or channel that a grant is for.</summary>
public sealed record GrantTarget(SharedKind Kind, AccessResource Resource)
{
    public Guid OwnerId => Resource.OwnerId!.Value;

    public OfferTarget ForOffers =>
        Key is not Guid id ? OfferTarget.Channel(Resource.Id!)
        : Kind == SharedKind.Video ? OfferTarget.Video(id)
        : OfferTarget.Playlist(id);

    internal string Column => $"{Kind.Name}_id";

    internal object Key => Kind == SharedKind.Channel ? Resource.Id! : Guid.Parse(Resource.Id!);

    /// <summary>Serializes the changes of its grants, and keeps it from being deleted or transferred meanwhile.</summary>
    /// <returns>False if that has already happened.</returns>
    internal async Task<bool> LockAsync(LifecycleTransaction transaction, CancellationToken ct)
    {
        await transaction.LockAccountAsync(OwnerId, ct);
        return await transaction.Connection.ScalarAsync<bool>(
            $"select exists (select from {Kind.Name}s where id = $1 and owner_id = $2 for key share)",
            [Key, OwnerId],
            ct
        );
    }
}
