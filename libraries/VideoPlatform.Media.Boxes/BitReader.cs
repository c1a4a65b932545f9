namespace VideoPlatform.Media.Boxes;

/// <summary>Reads bits. After the end it reads zeros.</summary>
internal ref struct BitReader(ReadOnlySpan<byte> bytes)
{
    private const int MaxGolombZeros = 20;

    private readonly ReadOnlySpan<byte> _bytes = bytes;
    private int _at;

    public readonly int Position => _at;

    public int Read(int count)
    {
        var value = 0;
        for (; count > 0; count--, _at++)
        {
            value = (value << 1) | (_at / 8 < _bytes.Length ? (_bytes[_at / 8] >> (7 - (_at % 8))) & 1 : 0);
        }

        return value;
    }

    /// <summary>Reads an unsigned Exp-Golomb code (ITU-T H.264, 9.1).</summary>
    /// <exception cref="InvalidDataException">It is above two million, or the bytes have ended.</exception>
    public int ReadGolomb()
    {
        for (var zeros = 0; zeros <= MaxGolombZeros; zeros++)
        {
            if (Read(1) == 1)
            {
                return (1 << zeros) - 1 + Read(zeros);
            }
        }
        throw new InvalidDataException("An Exp-Golomb code is too long.");
    }

    /// <inheritdoc cref="ReadGolomb" path="/exception"/>
    public int ReadSignedGolomb() => ReadGolomb() is var code && code % 2 == 0 ? -code / 2 : (code + 1) / 2;
}
