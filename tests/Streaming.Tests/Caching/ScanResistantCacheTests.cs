using Streaming.Api.Segments;

namespace Streaming.Tests.Caching;

public sealed class ScanResistantCacheTests
{
    private readonly List<string> _gaveWay = [];

    [Fact]
    public void The_weight_never_exceeds_the_capacity()
    {
        Dictionary<string, int> held = new(StringComparer.Ordinal);
        ScanResistantCache<string> cache = new(1000, (key, _, _) => held.Remove(key));
        Random random = new(3);
        for (var i = 0; i < 20_000; i++)
        {
            var key = random.Next(300).ToString(System.Globalization.CultureInfo.InvariantCulture);
            if (!cache.TryGet(key, out _))
            {
                held[key] = random.Next(1, 120);
                cache.TryAdd(key, key, held[key]);
            }

            if (i % 17 == 0)
            {
                cache.Remove(key);
            }

            Assert.InRange(held.Values.Sum(), 0, 1000);
        }
    }

    [Fact]
    public void A_pass_over_keys_that_are_added_ahead_and_read_once_does_not_flush_a_hot_one()
    {
        var cache = Make(100);
        cache.TryAdd("hot", "hot", 1);
        Assert.True(cache.TryGet("hot", out _));
        for (var i = 0; i < 10_000; i++)
        {
            cache.TryAdd($"cold{i}", "cold", 1, isAhead: true);
            Assert.True(cache.TryGet($"cold{i}", out _));
        }

        Assert.True(cache.Contains("hot"));
    }

    [Fact]
    public void One_pass_over_cold_keys_does_not_flush_the_hot_ones()
    {
        var cache = Make(100);
        string[] hot = [.. Enumerable.Range(0, 50).Select(i => $"hot{i}")];
        foreach (var key in hot)
        {
            cache.TryAdd(key, key, 1);
            Assert.True(cache.TryGet(key, out _));
        }

        for (var i = 0; i < 10_000; i++)
        {
            cache.TryAdd($"cold{i}", "", 1);
        }

        Assert.All(hot, key => Assert.True(cache.TryGet(key, out _), key));
    }

    [Fact]
    public void A_key_that_comes_back_soon_after_it_left_is_kept()
    {
        var cache = Make(10);
        cache.TryAdd("back", "", 1);
        for (var i = 0; i < 20; i++)
        {
            cache.TryAdd($"a{i}", "", 1);
        }

        Assert.False(cache.TryGet("back", out _));
        cache.TryAdd("back", "", 1);
        for (var i = 0; i < 20; i++)
        {
            cache.TryAdd($"b{i}", "", 1);
        }

        Assert.True(cache.TryGet("back", out _));
    }

    [Fact]
    public void Every_value_that_leaves_is_told_of_once()
    {
        var cache = Make(10);
        for (var i = 0; i < 100; i++)
        {
            Assert.True(cache.TryAdd($"{i}", "", 1));
        }

        Assert.Equal(90, _gaveWay.Distinct(StringComparer.Ordinal).Count());
        Assert.Equal(90, _gaveWay.Count);
    }

    [Fact]
    public void A_value_heavier_than_the_cache_is_refused()
    {
        var cache = Make(10);
        Assert.False(cache.TryAdd("heavy", "", 11));
        Assert.True(cache.TryAdd("exact", "", 10));
        Assert.False(cache.TryAdd("exact", "", 1));
    }

    [Fact]
    public void A_removed_value_frees_its_weight_and_is_not_reported_as_evicted()
    {
        var cache = Make(10);
        cache.TryAdd("removed", "", 10);

        Assert.True(cache.Remove("removed"));
        Assert.False(cache.Remove("removed"));
        cache.TryAdd("next", "", 10);
        Assert.True(cache.Contains("next"));
        Assert.Empty(_gaveWay);
    }

    [Fact]
    public void Keys_that_are_no_longer_read_give_way_to_those_that_are()
    {
        var cache = Make(100);
        string[] stillRead = [.. Enumerable.Range(0, 20).Select(i => $"kept{i}")];
        for (var i = 0; i < 1000; i++)
        {
            foreach (var key in stillRead.Where(key => !cache.TryGet(key, out _)))
            {
                Assert.True(i < 200, $"{key} was evicted in round {i}, long after the cache had filled.");
                cache.TryAdd(key, "", 1);
            }

            cache.TryAdd($"brief{i}", "", 1);
            Assert.True(cache.TryGet($"brief{i}", out _));
        }

        Assert.False(cache.Contains("brief0"));
        for (var i = 0; i < 100; i++)
        {
            cache.TryAdd($"cold{i}", "", 1);
        }

        // Keys that were never read have a tenth of the capacity.
        Assert.Equal(10, Enumerable.Range(0, 100).Count(i => cache.Contains($"cold{i}")));
    }

    [Fact]
    public void A_key_that_comes_back_long_after_it_left_is_new()
    {
        var cache = Make(10);
        for (var round = 0; round < 2; round++)
        {
            cache.TryAdd("back", "", 1);
            for (var i = 0; i < 300; i++)
            {
                cache.TryAdd($"{round}-{i}", "", 1);
            }

            Assert.False(cache.Contains("back"));
        }
    }

    private ScanResistantCache<string> Make(long capacity) => new(capacity, (key, _, gaveWay) =>
        {
            if (gaveWay)
            {
                _gaveWay.Add(key);
            }
        });
}
