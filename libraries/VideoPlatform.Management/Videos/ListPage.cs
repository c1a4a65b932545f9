using System.Buffers.Text;
using System.Text;

namespace VideoPlatform.Management.Videos;

/// <summary>
/// A page of a list of videos. The <c>next</c> of a list that is not ordered by id also has the value that it is ordered by, so that
/// changes between two pages neither repeat nor skip videos.
/// </summary>
internal sealed record ListPage(Page Page, VideoOrder Order, VideoPosition? After)
{
    private const char Separator = '~';

    public int Asked => Page.Asked;

    /// <param name="after">The <c>next</c> value of the previous page.</param>
    /// <returns>The problem with the arguments, or <see langword="null"/> if they are valid.</returns>
    public static ProblemResult? Read(string? after, int? limit, string? sort, out ListPage page)
    {
        page = null!;
        VideoOrder? order = sort switch
        {
            null or "" or "-created_at" => VideoOrder.Newest,
            "created_at" => VideoOrder.Oldest,
            "title" => VideoOrder.Title,
            "-updated_at" => VideoOrder.Updated,
            "relevance" => VideoOrder.Relevance,
            _ => null,
        };
        if (order is not { } known)
        {
            return Problems.InvalidField.ToResult("sort must be -created_at, created_at, title, -updated_at or relevance.");
        }

        var end = after?.IndexOf(Separator, StringComparison.Ordinal) ?? -1;
        if (Page.Read(end < 0 ? after : after![..end], limit, out var ids) is { } refusal)
        {
            return refusal;
        }

        if (ids.Below is not { } id)
        {
            page = new(ids, known, null);
            return null;
        }

        VideoPosition position = new(id, end < 0 ? null : Decode(after.AsSpan(end + 1)));
        page = new(ids, known, position);
        return position.KeyFor(known) is null
            ? Problems.InvalidField.ToResult("after must be the next value of the previous page, with the same sort.")
            : null;
    }

    /// <summary>Cuts the queried rows to the size of the page.</summary>
    public (IReadOnlyList<VideoDetails> Shown, string? Next) Cut(IReadOnlyList<ListedVideo> rows)
    {
        var (shown, next) = Page.Cut(rows, row => row.Video.Id);
        var key = next is null ? null : shown[^1].Position.Key;
        return (
            [.. shown.Select(row => row.Video)],
            key is null ? next : $"{next}{Separator}{Base64Url.EncodeToString(Encoding.UTF8.GetBytes(key))}"
        );
    }

    private static string? Decode(ReadOnlySpan<char> key) =>
        Base64Url.IsValid(key) ? Encoding.UTF8.GetString(Base64Url.DecodeFromChars(key)) : null;
}
