using UtfUnknown;

namespace VideoPlatform.Captions;

/// <summary>
/// Guesses the code page of a file that is not Unicode. UTF.Unknown needs some sentences, and hardly tells Latin code pages apart, so the
/// track's language limits its choice.
/// </summary>
internal static class CodePages
{
    private const int SampleBytes = 32 << 10;
    private const float MinConfidence = 0.6f;
    private const int Western = 1252;
    private const int Cyrillic = 1251;
    private const int Koi8 = 20866;
    private const string Punctuation = "‘’‚“”„«»–—…•°€£§©®™¡¿ºª²³µ½×±·´\u00A0";

    private static readonly Family[] _families =
    [
        new("en de fr es it pt nl sv no nb nn da fi is ca gl eu ga af id ms sw", [Western, 10000, 850], "àáâãäåæçèéêëìíîïðñòóôõöøùúûüýþßœ"),
        new("pl", [1250, 28592, 852], "ąćęłńóśźż"),
        new("cs sl hr bs hu ro sq sr", [1250, 28592, 852], "áâăçćčďđéëěíîňóöőřşšţťúůüűýž"),
        new("sk", [1250, 28592, 852], "áäčďéíĺľňóôŕšťúýž"),
        new("tr az", [1254], ""),
        new("lt lv et", [1257], ""),
        new("vi", [1258], ""),
        new("ru uk be bg mk sr kk mn", [Cyrillic, Koi8, 866, 28595]),
        new("el", [1253, 28597]),
        new("he yi", [1255]),
        new("ar fa ur", [1256, 28596]),
        new("th", [874]),
        new("ja", [932, 51932]),
        new("ko", [949]),
        new("zh-TW zh-HK zh-Hant yue", [950, 54936]),
        new("zh", [54936, 950]),
    ];

    public static Encoding Guess(ReadOnlySpan<byte> file, string language)
    {
        var sample = SampleOf(file);
        var isLatin = sample.Count(each => each >= 0x80) < sample.Count(each => char.IsAsciiLetter((char)each));
        var family = _families
            .Where(each => each.Languages.Split(' ').Any(tag => $"{language}-".StartsWith($"{tag}-", StringComparison.Ordinal)))
            .MaxBy(each => (each.Letters is not null) == isLatin); // Serbian has two scripts
        var detected = CharsetDetector.DetectFromBytes(sample).Detected is { Confidence: >= MinConfidence } best ? best.Encoding : null;
        if (detected?.CodePage == Koi8 && sample.Max() < 0xE0)
        {
            detected = Of(Cyrillic); // its capitals are the small letters of KOI8, and captions are often all in capitals
        }

        var page = detected?.CodePage ?? 0;
        var isOtherScript = !isLatin && _families.Any(each => each.Letters is null && each.Pages.Contains(page));
        return family switch
        {
            null => detected is null || page == Encoding.Latin1.CodePage || page == Encoding.UTF8.CodePage ? Of(Western) : detected,
            { Letters: null } => Of(family.Pages.Contains(page) ? page : family.Pages[0]),
            _ when isOtherScript && sample.Length > 40 => Of(page),
            _ => family.Pages.Select(Of).MaxBy(each => Plausibility(each.GetString(sample), family.Letters))!,
        };
    }

    private static Encoding Of(int page) => CodePagesEncodingProvider.Instance.GetEncoding(page)!;

    /// <summary>Counts the language's letters and punctuation, except capitals and low quotes within a word.</summary>
    private static int Plausibility(string text, string letters) =>
        text.Where((each, at) => at == 0 || !char.IsLower(text[at - 1]) || !(char.IsUpper(each) || each is '‚' or '„' or '±'))
            .Count(each => letters.Contains(char.ToLowerInvariant(each)) || Punctuation.Contains(each));

    /// <summary>Returns the words that are not ASCII. Times and markup would mislead the detector.</summary>
    private static byte[] SampleOf(ReadOnlySpan<byte> file)
    {
        List<byte> sample = [];
        foreach (var range in file.SplitAny(" ,\r\n"u8))
        {
            var word = file[range];
            if (sample.Count < SampleBytes && !Ascii.IsValid(word))
            {
                sample.AddRange(word[..Math.Min(word.Length, SampleBytes)]);
                sample.Add((byte)' ');
            }
        }

        return [.. sample];
    }

    /// <param name="Pages">The one of Windows first.</param>
    /// <param name="Letters">Those that tell its pages apart, or <see langword="null"/> if the script is not Latin.</param>
    private sealed record Family(string Languages, int[] Pages, string? Letters = null);
}
