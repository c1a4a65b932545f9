using System.Globalization;
using VideoPlatform.Web.Components;

namespace Web.Tests;

public sealed class FormatTests
{
    [Theory]
    [InlineData(0, "0 B")]
    [InlineData(999, "999 B")]
    [InlineData(1000, "1 kB")]
    [InlineData(398_862, "399 kB")]
    [InlineData(999_960, "1 MB")]
    [InlineData(1_000_000_000, "1 GB")]
    [InlineData(1_234_567_890, "1.2 GB")]
    public void Bytes_have_the_unit_that_people_would_choose(long bytes, string expected) => Assert.Equal(expected, Format.Bytes(bytes));

    [Theory]
    [InlineData(null, "")]
    [InlineData(0.0, "0 s")]
    [InlineData(0.42, "0.4 s")]
    [InlineData(42.0, "42 s")]
    [InlineData(720.0, "12 min")]
    public void A_span_is_as_exact_as_it_matters(double? seconds, string expected) => Assert.Equal(expected, Format.Span(seconds));

    [Theory]
    [InlineData("Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/143.0.0.0 Safari/537.36", "Chrome, Linux")]
    [InlineData("Mozilla/5.0 (Windows NT 10.0; Win64; x64) Chrome/143.0.0.0 Safari/537.36 Edg/143.0.0.0", "Edge, Windows")]
    [InlineData("Mozilla/5.0 (iPhone; CPU iPhone OS 26_1 like Mac OS X) AppleWebKit/605.1.15 Version/26.1 Safari/604.1", "Safari, iPhone")]
    [InlineData("curl/8.14.1", "curl")]
    [InlineData("backup", "backup")]
    [InlineData("", "")]
    public void A_login_is_named_after_its_browser(string client, string expected) => Assert.Equal(expected, Browsers.NameOf(client));

    [Theory]
    [InlineData(null, "")]
    [InlineData("The \u0002old\u0003 sea", "")] // the title, which is shown anyway
    [InlineData("…by the \u0002sea\u0003 in \u0002May\u0003", "…by the |SEA| in |MAY")]
    public void An_excerpt_marks_the_words_that_were_found(string? highlight, string expected) =>
        Assert.Equal(
            expected,
            string.Join('|', Excerpts.Of(highlight, "The old sea").Select(part => part.IsMatch ? part.Text.ToUpperInvariant() : part.Text))
        );

    [Theory]
    [InlineData("day", "2028-02-28T10:20:00")]
    [InlineData("year", "2027-02-28T10:20:00")]
    [InlineData("ever", null)]
    public void A_period_begins_at_a_whole_minute(string period, string? expected)
    {
        DateTimeOffset now = new(2028, 2, 29, 10, 20, 30, TimeSpan.Zero);
        Assert.Equal(expected, Periods.Begin(period, now)?.ToString("s", CultureInfo.InvariantCulture));
    }

    [Fact]
    public void A_job_s_traces_are_found_by_its_id()
    {
        Guid job = new("0194720e-8c10-7b5e-9d3a-2f6b1c0e00aa");
        Assert.Equal($"http://127.0.0.1:18888/traces?filters=job.id:equals:{job}", Dashboard.TracesOf("http://127.0.0.1:18888/", job));
        Assert.Null(Dashboard.TracesOf("", job));
    }
}
