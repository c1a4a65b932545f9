using Microsoft.AspNetCore.Mvc;

namespace VideoPlatform.Management.Videos;

/// <summary>Searches within the videos that a viewer has opened. It only narrows them, so it decides no access.</summary>
internal sealed record CourseSearch([FromQuery(Name = "q")] string? Query, HttpRequest Request, VideoLists Lists, SpokenMoments Spoken)
{
    public static readonly ParameterDoc Parameter = new(
        "q",
        "query",
        "Only the videos with these words in title, description, tags or captions, with their `moments`. The best match comes first."
    );

    /// <returns>The problem with the search, or <see langword="null"/> if it is valid.</returns>
    public ProblemResult? Check() => VideoSearch.Read(Query, out _);

    public async Task<IReadOnlyList<PublicVideoBody>> NarrowAsync(IReadOnlyList<PublicVideoBody> videos, CancellationToken ct)
    {
        if (VideoSearch.Read(Query, out var filter) is not null || filter.Search is null)
        {
            return videos;
        }

        var found = await Lists.ListAsync(filter.Among(videos.Select(video => video.Id)), null, videos.Count, ct);
        var momentsOf = await MomentBody.FindAsync(Spoken, [.. found.Videos.Select(row => row.Video)], filter.Search, Request, ct);
        return
        [
            .. from row in found.Videos
            join video in videos on row.Video.Id equals video.Id
            select video with
            {
                Moments = momentsOf(video.Id),
            },
        ];
    }
}
