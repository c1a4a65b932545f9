using Lifecycle.Tests.Access;

namespace Lifecycle.Tests.Lti;

public sealed partial class LtiTests
{
    [Fact]
    public async Task One_approval_gives_an_imported_course_exactly_the_list_that_the_owner_has_seen()
    {
        var (first, second) = (await LinkAsync(), await LinkAsync(isGraded: true, id: await VideoAsync(_ownerId)));
        Assert.Equal("requested", await StateAsync("b", first));
        var imported = (await OpenAsync(await LaunchAsync("teacher", "b", first))).Field("course_id");
        var earlier = Assert.Single(
            (await _teacher.ExpectAsync("GET lti/session/courses", null, "200")).GetProperty("courses").EnumerateArray()
        );
        Assert.Equal("a 2", $"{earlier.Field("context_id")} {earlier.Field("uses")}");
        var seen = await UsesAsync(earlier.Field("id"));
        var later = await LinkAsync(id: await VideoAsync(_ownerId));
        var (approve, colleague) = ($"courses/{imported}/grants", await LaunchAsync("teacher 2", "b"));

        await colleague.ExpectAsync($"POST lti/session/{approve}", new { use_ids = seen }, "404 unknown-lti-use");
        await _owner.ExpectAsync($"POST lti/{approve}", new { use_ids = seen.Append($"{_video}") }, "404 unknown-lti-use");
        Assert.Equal("requested", await StateAsync("b", first));
        await _owner.ExpectAsync($"POST lti/{approve}", new { use_ids = seen }, "204");

        Assert.Equal(2, (await UsesAsync(imported)).Length);
        Assert.Equal(
            ["active", "active", "requested"],
            [await StateAsync("b", first), await StateAsync("b", second), await StateAsync("b", later)]
        );
        Assert.Equal("True", (await OpenAsync(await LaunchAsync("teacher", "b"))).Field("suggests_grade"));

        await LaunchAsync("pupil", "unasked");
        var unasked = await shared.Store.ScalarAsync<Guid>("select group_id from lti_courses where context_id = 'unasked'");
        await _owner.ExpectAsync($"POST lti/courses/{unasked}/grants", new { use_ids = seen }, "404 unknown-lti-use");

        async Task<string[]> UsesAsync(string course) =>
            [
                .. (await _owner.ExpectAsync($"GET lti/uses?state=active&course={course}", null, "200"))
                    .GetProperty("uses")
                    .EnumerateArray()
                    .Select(use => use.Field("id")),
            ];
    }

    [Fact]
    public async Task The_picker_names_a_video_without_a_title_as_the_library_does()
    {
        var video = await LectureAsync(40);
        await LinkAsync(isGraded: true, id: video);

        var choice = (await _teacher.ExpectAsync("GET lti/session/choices", null, "200")).GetProperty("choices")[0];
        var use = (await _owner.ExpectAsync("GET lti/uses", null, "200")).GetProperty("uses")[0];

        Assert.Equal("a True a.mp4", $"{choice.Field("title")} {choice.Field("is_graded")} {use.Field("title")}");
    }

    [Fact]
    public async Task Only_instructors_of_the_owners_platform_are_told_whom_to_ask()
    {
        var link = await LinkAsync();
        var email = (await _admin.ExpectAsync($"GET users/{_ownerId}", null, "200")).Field("email");
        var colleague = await LaunchAsync("teacher 2", "b", link);

        Assert.Equal(email, (await OpenAsync(colleague)).Field("owner"));
        Assert.DoesNotContain(email, $"{await OpenAsync(await LaunchAsync("pupil", "b", link))}");
        await _owner.ExpectAsync("DELETE auth/lti/connections", null, "204");
        Assert.DoesNotContain(email, $"{await OpenAsync(colleague)}");
    }
}
