using System.Buffers.Binary;
using System.Text;

namespace Testing.Media;

/// <summary>
/// Adds CEA-608 to an FLV file of four seconds. CC1 is as OBS sends it: each caption follows the slices of one frame, and is never erased.
/// CC3 is as in television: lines roll up, with one pair of bytes in each frame.
/// </summary>
public static class CaptionedPush
{
    /// <summary>CC1, from the first frame after 0.5 s.</summary>
    public const string First = "Good morning & <welcome>";

    /// <summary>CC1, two seconds later.</summary>
    public const string Second = "Caption 7 is long enough to need\na second line, and with Grüße\neven a third";

    /// <summary>The unit with which OBS 29 has sent <see cref="Second"/>. It has two messages.</summary>
    public static byte[] ObsUnit { get; } =
        Convert.FromHexString(
            "060468b5003147413934035ffffc94aefc9420fc9140fc4361fc70f4fce9effc6e20fc3720fce973fc20ecfcef6efc6720fce56efcef75fc6768fc20f4"
                + "fcef20fc6ee5fce564fc91e0fc6120fc73e5fce3effc6e64fc20ecfce96efce52cfc2061fc6e64fc20f7fce9f4ff0441b50031474139340352ff"
                + "fc9420fc9420fc6820fcc7f2fc2080fc9225fc2080fc1334fce580fc9240fce576fce56efc2061fc20f4fc68e9fcf264fc942ffc942fff80"
        );

    /// <summary>CC3, about a second before the end of each half.</summary>
    public static IReadOnlyList<string> Lines { get; } = ["Buenos dias a todos.", "Bienvenidos a clase."];

    /// <summary>Can be passed through, and has B-frames, a key frame every two seconds, and no captions.</summary>
    public static Task<string> PlainAsync(int rate) =>
        Sources.ClipAsync(
            $"uncaptioned-{rate}",
            "flv",
            $"color=0x406040:s=496x280:r={rate}:d=4",
            "anullsrc=r=48000:d=4",
            $"-c:v libx264 -preset ultrafast -pix_fmt yuv420p -bf 3 -g {2 * rate} -c:a aac"
        );

    public static async Task<string> MakeAsync(int rate, bool hasLines = true)
    {
        var plain = await File.ReadAllBytesAsync(await PlainAsync(rate));
        var first = UnitOf(0, $"\u0014.\u0014 \u0014`{First}\u0014/\u0014/"); // clear, load, bottom row; show
        var lines = string.Concat(Lines.Select(line => $"\u0015%\u0015-\u0014`{line}".PadRight(2 * rate, '\0').PadLeft(4 * rate, '\0')));
        List<byte> file = [.. plain[..13]];
        int? start = null;
        for (var at = 13; at < plain.Length; at += 15 + Number(at))
        {
            var body = plain[(at + 11)..(at + 11 + Number(at))];
            if (plain[at] == 9 && body[1] == 1)
            {
                var shown = Number(at + 3) + Number(at + 12);
                var frame = (int)Math.Round((shown - (start ??= shown)) * rate / 1000.0);
                var late = frame % (2 * rate) != (rate / 2) + 1 ? [] : WithLength(frame < 2 * rate ? first : ObsUnit);
                body = [.. body[..5], .. hasLines ? WithLength(UnitOf(1, lines.Substring(2 * frame, 2))) : [], .. body[5..], .. late];
            }

            file.AddRange([plain[at], .. BytesOf(body.Length)[1..], .. plain[(at + 4)..(at + 11)], .. body, .. BytesOf(11 + body.Length)]);
        }

        return await Sources.WriteAsync([.. file], "flv");

        int Number(int before) => BinaryPrimitives.ReadInt32BigEndian(plain.AsSpan(before)) & 0xFFFFFF;
    }

    private static byte[] UnitOf(int field, string text)
    {
        var pairs = Encoding.ASCII.GetBytes(text).Select(each => (byte)(byte.PopCount(each) % 2 == 0 ? each | 0x80 : each)).Chunk(2);
        byte[] data = [.. pairs.SelectMany(pair => pair.Prepend((byte)(0xFC + field)))];
        return [6, 4, (byte)(11 + data.Length), 0xB5, 0, .. "1GA94"u8, 3, (byte)(0x40 + (data.Length / 3)), 0xFF, .. data, 0xFF, 0x80];
    }

    private static byte[] WithLength(byte[] unit) => [.. BytesOf(unit.Length), .. unit];

    private static byte[] BytesOf(int number) => [0, (byte)(number >> 16), (byte)(number >> 8), (byte)number];
}
