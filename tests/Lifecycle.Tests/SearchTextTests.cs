using FsCheck;
using FsCheck.Fluent;
using Lifecycle.Store.Descriptions;

namespace Lifecycle.Tests;

public sealed class SearchTextTests
{
    [Theory]
    [InlineData("Holiday_2024.final-cut", "holiday 2024 final cut")]
    [InlineData("  «Été» – l'île ", "ete l ile")]
    [InlineData("東京の夜 live", "東 京 の 夜 live")]
    [InlineData("हिन्दी", "हिन्दी")]
    [InlineData("...", "")]
    public void A_text_is_split_into_words(string text, string words) => Assert.Equal(words, SearchText.Normalize(text));

    [Theory]
    [InlineData("Summer holiday", "('summer' | 'summers') & 'holiday':*", "holiday holidays summer summers")]
    [InlineData("\"by the Sea\" -rain", "'by' <-> 'the' <-> 'sea' & !('rain')", "by sea the")]
    [InlineData("wi-fi or lan", "'wi' <-> 'fi' | 'lan':*", "fi lan lans wi")]
    [InlineData("-\"bad weather\" sun", "!('bad' <-> 'weather') & 'sun':*", "sun suns")]
    [InlineData("\"or\"", "'or'", "or")]
    [InlineData("rain or", "('rain' | 'rains') & 'or':*", "or rain rains")]
    [InlineData("or sun or or wi-f", "'or' & ('sun' | 'suns') | 'or' & 'wi' <-> 'f':*", "f or sun suns wi")]
    [InlineData("-- !! \"\"", "", "")]
    public void A_query_has_the_syntax_of_web_search_engines(string typed, string query, string marked)
    {
        var parsed = SearchText.ParseQuery(typed);
        Assert.Equal((query, marked), (parsed.Text, string.Join(' ', parsed.Words.Order(StringComparer.Ordinal))));
    }

    [Fact]
    public void Numbers_in_titles_sort_by_their_value()
    {
        Random random = new(1);
        long[] numbers = [.. Enumerable.Range(0, 500).Select(_ => random.NextInt64() >> random.Next(63))];
        Assert.Equal(
            numbers.Order(),
            numbers.OrderBy(number => TitleOrder.KeyOf($"Part {new string('0', random.Next(3))}{number}b"), StringComparer.Ordinal)
        );
    }

    [Fact]
    public void Words_lie_in_the_text_one_after_the_other_and_have_no_words_in_them()
    {
        Action<NonNull<string>> holds = text =>
        {
            var end = 0;
            foreach (var word in SearchText.WordsOf(text.Get))
            {
                Assert.True(word.Start >= end && word.Length > 0 && word.End <= text.Get.Length);
                Assert.Equal(word.Text, SearchText.Normalize(word.Text));
                end = word.End;
            }
        };
        Check.One(SeededCheck.Of(Amount.Of(usual: 500, full: 20_000)), Prop.ForAll(holds));
    }
}
