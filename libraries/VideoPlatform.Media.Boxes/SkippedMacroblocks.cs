namespace VideoPlatform.Media.Boxes;

/// <summary>
/// Encodes the data of a P slice whose macroblocks are all skipped, with CABAC (ITU-T H.264, 9.3.4). Every decision but the last is the
/// probable one. The interval therefore begins at 0 until the end, and the code is a run of zeros and one number.
/// </summary>
internal static class SkippedMacroblocks
{
    /// <summary>With this quantizer and <see cref="InitTable"/>, mb_skip_flag begins in state 44, and expects a skip.</summary>
    public const int Qp = 51;

    /// <summary>The slice's cabac_init_idc.</summary>
    public const int InitTable = 2;

    private const int RangeBits = 9;

    /// <summary>Table 9-44, the range of the improbable decision: for each quarter of the current range, the states 44 to 62.</summary>
    private static readonly byte[][] _improbable =
    [
        [14, 14, 13, 12, 12, 11, 11, 10, 10, 9, 9, 8, 8, 7, 7, 7, 6, 6, 6],
        [18, 17, 16, 15, 14, 14, 13, 12, 12, 11, 11, 10, 9, 9, 9, 8, 8, 7, 7],
        [21, 20, 19, 18, 17, 16, 15, 15, 14, 13, 12, 12, 11, 11, 10, 10, 9, 9, 8],
        [24, 23, 22, 21, 20, 19, 18, 17, 16, 15, 14, 14, 13, 12, 12, 11, 11, 10, 9],
    ];

    /// <returns>The data with the slice's stop bit, without escapes.</returns>
    public static byte[] Encode(int macroblocks)
    {
        var (range, zeros) = (510, 0);
        for (var i = 0; i < macroblocks; i++)
        {
            Narrow(i == 0 ? 0 : 2); // the previous macroblock has not ended the slice
            var states = _improbable[(range >> 6) & 3];
            Narrow(states[Math.Min(i, states.Length - 1)]);
        }

        var end = ((range - 2) | 1) << (16 - RangeBits - (zeros % 8));
        return [.. new byte[zeros / 8], (byte)(end >> 8), (byte)end];

        void Narrow(int by)
        {
            range -= by;
            if (range < 1 << (RangeBits - 1))
            {
                (range, zeros) = (2 * range, zeros + 1);
            }
        }
    }
}
