namespace VideoPlatform.Web.Components;

internal static class EmbedCodes
{
    public static string For(string url) =>
        $"""<iframe src="{url}" width="640" height="360" allow="autoplay; fullscreen; picture-in-picture" style="border:0"></iframe>""";
}
