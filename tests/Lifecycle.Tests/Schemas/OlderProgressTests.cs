using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;
using VideoPlatform.Data;
using VideoPlatform.Migrations;

namespace Lifecycle.Tests.Schemas;

/// <summary>Release 1.0.0 keeps hundredths of a video, and goes on writing them during the upgrade.</summary>
public sealed class OlderProgressTests(Servers servers)
{
    private const string Rows = """
        insert into users (id, email, password_hash, role) values (gen_random_uuid(), 'learner@lti.invalid', '', 'viewer');
        insert into groups (id, name) select id, 'Biology' from users;
        insert into lti_platforms select id, '', '', '', '{}', '', '', '' from users;
        insert into lti_courses select id, id, '', '' from users;
        insert into lti_identities select id, id, '', id, false from users;
        insert into videos (id, state, version, title, is_edited)
        select gen_random_uuid(), 'READY', 1, title, title <> 'unedited'
        from unnest('{unedited,edited before,edited since,optimised since}'::text[]) title;
        insert into video_versions (video_id, version, catalogue, conformance, media, created_at)
        select id, 1, '{}', '{}', '{"durationSeconds":20}',
            now() + case title when 'edited before' then interval '-1 hour' else '1 hour' end
        from videos;
        update video_versions set range_start = 5 where video_id in (select id from videos where is_edited);
        insert into jobs (id, video_id, state, version, edit, finished_at)
        select id, id, 'completed', 1, case title when 'edited since' then 'trim' else 'optimize' end, now() + interval '1 hour'
        from videos where title like '%since';
        insert into lti_links (id, video_id, is_graded) select id, id, true from videos;
        """;

    private const string Times = """
        select string_agg(concat_ws(' ', line_item, percent, sent_percents, played), '; ' order by line_item)
        from lti_scores s left join lti_progress on score_id = s.id
        """;

    [Fact]
    public async Task Its_progress_becomes_times_unless_the_video_was_edited_since()
    {
        var database = await OlderSchema.CreateAsync(servers, last: 65);
        await using var source = NpgsqlDataSource.Create(database);
        await source.ExecuteAsync(Rows, [], Ct);
        foreach (var title in (string[])["unedited", "edited before", "edited since", "optimised since"])
        {
            await source.ExecuteAsync(
                """
                insert into lti_scores (id, identity_id, group_id, link_id, line_item, watched, percent, changed_at, sent_at)
                select $1, u.id, u.id, v.id, title, jsonb_build_object(v.id, rpad(repeat('1', 40), 100, '0')), 40, now(), now()
                from users u, videos v where title = $2
                """,
                [Guid.CreateVersion7(), title],
                Ct
            );
        }

        await PlatformDatabase.Videos.MigrateAsync(source, NullLoggerFactory.Instance, Ct);

        Assert.Equal(
            "edited before 40 {40} {[5000,13000)}; edited since 40 {40}; optimised since 40 {40} {[5000,13000)}; "
                + "unedited 40 {40} {[0,8000)}",
            await source.ScalarAsync<string>(Times, [], Ct)
        );
        await using var older = NpgsqlDataSource.Create(MigratedDatabase.As(database, "upload_api"));
        await older.ExecuteAsync(
            """
            update lti_scores set watched = jsonb_build_object(link_id, rpad(repeat('1', 50), 100, '0')), percent = 50;
            update lti_scores set lease_token = 1
            """,
            [],
            Ct
        );
        Assert.Equal(
            "edited before 50 {40,50} {[5000,15000)}; edited since 50 {40,50} {[13000,15000)}; "
                + "optimised since 50 {40,50} {[5000,15000)}; unedited 50 {40,50} {[0,10000)}",
            await source.ScalarAsync<string>(Times, [], Ct)
        );
    }
}
