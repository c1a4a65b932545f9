namespace Storage.Metadata.Nodes;

/// <summary>
/// An acceptor's name in a chunk's group: <c>NODE#ACCEPTOR</c>. The second part is created with the node's folder. A node that returns with
/// an empty folder is therefore not mistaken for the acceptor that made the promises.
/// </summary>
/// <param name="AcceptorId">32 hex digits, or <see langword="null"/> if the node reported none.</param>
internal readonly record struct AcceptorName(string NodeId, string? AcceptorId)
{
    public const int IdLength = 32;

    private const char Separator = '#';

    public static bool IsId(string text) => text.Length == IdLength && text.All(char.IsAsciiHexDigitLower);

    public static AcceptorName Parse(string name) =>
        name.Length > IdLength + 1 && name[^(IdLength + 1)] == Separator && IsId(name[^IdLength..])
            ? new(name[..^(IdLength + 1)], name[^IdLength..])
            : new(name, null);

    public override string ToString() => AcceptorId is null ? NodeId : $"{NodeId}{Separator}{AcceptorId}";
}
