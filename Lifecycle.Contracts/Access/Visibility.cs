namespace Lifecycle.Contracts.Access;

/// <summary>The audience that an owner has chosen, from the widest to the narrowest. Streams and channels cannot be internal.</summary>
public enum Visibility
{
    Public,
    Unlisted,
    Internal,
    Private,
}

public static class VisibilityNames
{
    /// <summary>The names in the API and in the database.</summary>
    public static IReadOnlyList<string> All { get; } = ["public", "unlisted", "internal", "private"];

    public static string Name(this Visibility visibility) => All[(int)visibility];

    public static Visibility? Find(string? name) =>
        Enum.GetValues<Visibility>().Cast<Visibility?>().FirstOrDefault(each => each?.Name() == name);

    /// <summary>Reads a stored name. One that a later version has added opens nothing.</summary>
    public static Visibility Of(string name) => Find(name) ?? Visibility.Private;

    /// <summary>Whether players need a playback token, and so no shared cache or storage node may serve the content.</summary>
    public static bool NeedsToken(this Visibility visibility) => !Principal.Anonymous.May(AccessAction.Watch, new(null, visibility));
}
