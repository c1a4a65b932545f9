using System.Diagnostics;
using Lifecycle.Tests.Access;
using VideoPlatform.Management.Captions;

namespace Lifecycle.Tests.Captions;

[Trait("Category", "Long")]
public sealed class LargeCaptionGapTests(AllApis apis) : IClassFixture<AllApis>
{
    [Fact]
    public async Task A_page_of_100000_videos_is_quick()
    {
        var (owner, _) = await apis.Host.RegisterAsync(Ct);
        await apis.Store.ExecuteAsync(
            $$"""
            set local session_replication_role = replica; -- without triggers
            insert into videos (id, state, version, source_bytes, owner_id)
            select gen_random_uuid(), 'READY', 1, n, case when n % 101 = 0 then '{{owner}}'::uuid end from generate_series(1, 100000) n;
            insert into video_versions (video_id, version, catalogue, conformance, media)
            select id, 1, '{"audio":[{}]}', '{}', '{}' from videos;
            insert into captions (video_id, language, label, origin, bytes, starts, ends, texts, settings)
            select id, 'en', 'English', (array['automatic', 'embedded', 'owner'])[source_bytes % 4], 1, '{0}', '{1}', '{a}', '{""}'
            from videos where source_bytes % 4 > 0;
            insert into viewing_days (video_id, day, version, counts)
            select id, current_date - d, 1, array_fill(source_bytes, '{120}')
            from videos, generate_series(1, 20) d where source_bytes <= 5000;
            analyze videos, video_versions, captions, viewing_days
            """
        );

        foreach (var (account, views) in new (Guid?, long)[] { (null, 20 * 5000), (owner, 20 * 4949) })
        {
            var watch = Stopwatch.StartNew();
            var page = await new CaptionGaps(apis.Store.Database).ListAsync(account, null, 100, Ct);
            TestContext.Current.TestOutputHelper?.WriteLine($"{account?.ToString() ?? "All accounts"}: {watch.ElapsedMilliseconds} ms");
            Assert.InRange(watch.Elapsed, TimeSpan.Zero, Timely.Within(2));
            Assert.Equal((100, views), (page.Count, page[0].Views));
        }
    }
}
