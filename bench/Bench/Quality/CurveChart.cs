using System.Net;

namespace Bench.Quality;

/// <summary>Draws the curves of each clip's top rendition as an SVG: a row for each clip, a column for each metric.</summary>
internal static class CurveChart
{
    private const int Width = 320;
    private const int Height = 120;
    private const int Margin = 60;
    private const string First = "#0b62c4";
    private const string Peer = "#b85c00";

    public static string Draw(List<ClipCurves> clips) =>
        $"""
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {(2 * Width) + (3 * Margin)} {(clips.Count * (Height + Margin)) + Margin}"
              font-family="sans-serif" font-size="12">
            <rect width="100%" height="100%" fill="white"/>
            <text x="{Margin}" y="22">Quality in dB over kbit/s (logarithmic):
            <tspan fill="{First}">first version (solid)</tspan>, <tspan fill="{Peer}">peer recipe (dashed)</tspan></text>
            {string.Join('\n', clips.SelectMany(Row))}
            </svg>

            """;

    private static IEnumerable<string> Row(ClipCurves clip, int row) =>
        [.. Panel(clip, row, 0, "SSIM", point => point.Ssim), .. Panel(clip, row, 1, "XPSNR", point => point.Xpsnr)];

    private static IEnumerable<string> Panel(ClipCurves clip, int row, int column, string metric, Func<RatePoint, double> quality)
    {
        var (first, peer) = (ClipCurves.Curve(clip.First, 0, quality).Points, ClipCurves.Curve(clip.Peer, 0, quality).Points);
        Figures bytes = new(first.Concat(peer).Select(point => point.Bytes));
        Figures qualities = new(first.Concat(peer).Select(point => point.Quality));
        yield return $"<g transform='translate({Margin + (column * (Width + Margin))} {Margin + (row * (Height + Margin))})'>";
        yield return $"<text y='-10'>{WebUtility.HtmlEncode(clip.Clip.Name)}, {clip.Plan.Video!.Renditions[0].Name}: {metric}</text>";
        foreach (var part in (double[])[0, 0.5, 1])
        {
            var size = bytes.Min * Math.Pow(bytes.Max / bytes.Min, part);
            var level = double.Lerp(qualities.Min, qualities.Max, part);
            yield return $"<path d='M{X(size)} 0v{Height}M0 {Y(level)}h{Width}' stroke='#ddd'/>"
                + $"<text x='{X(size)}' y='{Height + 16}' text-anchor='middle'>{size * 8 / 1000 / clip.Plan.DurationSeconds:0}</text>"
                + $"<text x='-8' y='{Y(level) + 4}' text-anchor='end'>{level:0.0}</text>";
        }
        yield return $"{Line(peer, Peer, "5 3")}\n{Line(first, First, "none")}</g>";

        int X(double size) => (int)Math.Round(Width * Math.Log(size / bytes.Min, bytes.Max / bytes.Min));

        int Y(double level) => (int)Math.Round(Height * (qualities.Max - level) / (qualities.Max - qualities.Min));

        string Line(List<(double Quality, double Bytes)> points, string colour, string dashes) =>
            $"<path d='M{string.Join('L', points.Select(point => $"{X(point.Bytes)} {Y(point.Quality)}"))}' "
            + $"fill='none' stroke='{colour}' stroke-dasharray='{dashes}'/>"
            + string.Concat(points.Select(point => $"<circle cx='{X(point.Bytes)}' cy='{Y(point.Quality)}' r='2.5' fill='{colour}'/>"));
    }
}
