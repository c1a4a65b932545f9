namespace VideoPlatform.Management.Offers;

/// <summary>The group, video, playlist or channel to which an offer admits.</summary>
public sealed record OfferTarget
{
    private OfferTarget(string kind, object id) => (Kind, Id) = (kind, id);

    public string Kind { get; }

    public object Id { get; }

    public bool IsGroup => Kind == "group";

    internal string Column => $"{Kind}_id";

    public static OfferTarget Group(Guid id) => new("group", id);

    public static OfferTarget Video(Guid id) => new("video", id);

    public static OfferTarget Playlist(Guid id) => new("playlist", id);

    public static OfferTarget Channel(string id) => new("channel", id);
}

/// <summary>A line of a class list. Null keeps what an earlier list has said.</summary>
/// <param name="JoinsAsViewer">Whether an account that the offer's link creates can only watch.</param>
public sealed record ListedPerson(string Email, string? Name, bool? JoinsAsViewer);

/// <summary>A membership or a grant that waits until its link is used, or its address is verified.</summary>
/// <param name="Mail"><c>none</c>, <c>pending</c>, <c>sent</c> or <c>failed</c>.</param>
/// <param name="Title">Of the target.</param>
public sealed record Offer(
    Guid Id,
    OfferTarget Target,
    string Email,
    string Role,
    Guid CreatedBy,
    bool IsByAdmin,
    Guid Salt,
    DateTimeOffset CreatedAt,
    DateTimeOffset ExpiresAt,
    string Mail,
    string Title,
    string? ListedName,
    bool JoinsAsViewer
)
{
    /// <summary>Release 1.0.0 would let the account of such an offer publish.</summary>
    public static readonly GuardedFeature ForViewers = new("invitations to watch only", 5);

    internal const string Columns = """
        o.id, o.group_id, o.video_id, o.playlist_id, o.channel_id, o.email, o.role, o.created_by,
        (select role = 'admin' from users where id = o.created_by) as is_by_admin, o.salt, o.created_at, o.expires_at, o.mail,
        coalesce((select name from groups where id = o.group_id), (select coalesce(title, file_name) from videos where id = o.video_id),
            (select title from playlists where id = o.playlist_id), (select title from channels where id = o.channel_id), '') as title,
        o.listed_name, o.joins_as_viewer
        """;

    internal static Offer Map(NpgsqlDataReader row) =>
        row.Map(rows => rows.GetRowParser<Offer>(), nameof(Offer.Target)) with
        {
            Target =
                row["group_id"] is Guid group ? OfferTarget.Group(group)
                : row["video_id"] is Guid video ? OfferTarget.Video(video)
                : row["playlist_id"] is Guid playlist ? OfferTarget.Playlist(playlist)
                : OfferTarget.Channel((string)row["channel_id"]),
        };
}
