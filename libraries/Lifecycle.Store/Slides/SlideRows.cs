using System.Net;
using System.Text;
using Lifecycle.Contracts.Captions;
using Lifecycle.Contracts.Slides;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Transcripts;

namespace Lifecycle.Store.Slides;

/// <param name="Start">Seconds of the served version.</param>
public sealed record ShownSlide(Guid Id, double Start, Slide Slide, bool IsApproved);

/// <summary>Reads and writes the table <c>slides</c>, and keeps their words in the index of spoken words. Writers lock the video.</summary>
internal static class SlideRows
{
    /// <summary>SQL: what <see cref="Read"/> reads of slide <c>s</c>.</summary>
    public const string Columns = "s.starts_at, s.complete_at, s.ends_at, s.text";

    /// <summary>SQL: the slides <c>s</c> of the file that video <c>$1</c> serves, as <c>v</c> in version <c>p</c>.</summary>
    public const string OfServedFile = """
        videos v join video_versions p on p.video_id = v.id and p.version = v.version
        join slides s on s.video_id = v.id and s.source_key = coalesce(v.source_key, '') where v.id = $1
        """;

    public static Slide Read(NpgsqlDataReader row) => new(row.GetDouble(0), row.GetDouble(1), row.GetDouble(2), row.GetString(3));

    /// <summary>Lists the slides that the served version shows, in order.</summary>
    public static async Task<List<ShownSlide>> ListAsync(NpgsqlConnection connection, Guid videoId, CancellationToken ct)
    {
        var rows = await connection.ListAsync(
            $"select {Columns}, s.id, s.is_approved, {ServedRange.Columns} from {OfServedFile} order by s.starts_at",
            [videoId],
            row =>
                Read(row) is var slide && slide.StartIn(ServedRange.Read(row, 6)) is { } start
                    ? new ShownSlide(row.GetGuid(4), start, slide, row.GetBoolean(5))
                    : null,
            ct
        );
        return [.. rows.OfType<ShownSlide>()];
    }

    public static Task InsertAsync(NpgsqlConnection connection, Guid videoId, string file, PicturedSlide found, CancellationToken ct)
    {
        var ((start, complete, end, text), picture) = found;
        return connection.ExecuteAsync(
            """
            insert into slides (id, video_id, source_key, starts_at, complete_at, ends_at, text, picture, bytes)
            values ($1, $2, $3, $4, $5, $6, $7, $8, $9)
            """,
            [Guid.CreateVersion7(), videoId, file, start, complete, end, text, picture, picture.Length + Encoding.UTF8.GetByteCount(text)],
            ct
        );
    }

    /// <summary>Makes the search find the approved slides that the served version shows, and no others.</summary>
    public static async Task IndexAsync(NpgsqlConnection connection, Guid videoId, CancellationToken ct)
    {
        var approved = (await ListAsync(connection, videoId, ct)).FindAll(shown => shown.IsApproved);
        await WriteAsync(SpokenIndex.Slides, slide => slide.Text);
        await WriteAsync(SpokenIndex.Headings, slide => slide.Heading);

        Task WriteAsync(string track, Func<Slide, string> textOf)
        {
            var lines =
                from shown in approved
                from line in textOf(shown.Slide).Split('\n')
                let start = Cue.MillisecondsOf(shown.Start)
                select new Cue(start, start, WebUtility.HtmlEncode(line));
            return approved.Count > 0
                ? SpokenIndex.WriteAsync(connection, videoId, track, lines, ct)
                : SpokenIndex.RemoveAsync(connection, videoId, track, ct);
        }
    }
}
