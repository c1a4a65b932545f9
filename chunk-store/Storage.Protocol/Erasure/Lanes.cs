namespace Storage.Protocol.Erasure;

/// <summary>
/// Multiplies a number of bytes together, with a particular instruction. All but <see cref="Factor"/> is part of the loops.
/// </summary>
/// <typeparam name="TVector">The bytes. A factor is prepared as two of them.</typeparam>
internal interface ILanes<TVector>
{
    static abstract bool IsSupported { get; }

    static abstract (TVector Low, TVector High) Factor(byte factor);

    /// <summary>Returns the part of the bytes that is multiplied with the factor's first vector.</summary>
    static abstract TVector Low(TVector bytes);

    /// <summary>Returns the part of the bytes that is multiplied with the factor's second vector.</summary>
    static abstract TVector High(TVector bytes);

    static abstract TVector Product(TVector factorLow, TVector factorHigh, TVector low, TVector high);

    static abstract TVector Sum(TVector a, TVector b, TVector c);
}

/// <summary>Looks up one byte at a time in the table of products, without vectors.</summary>
internal readonly struct SingleBytes : ILanes<byte>
{
    public static bool IsSupported => true;

    /// <summary>The multiplication creates the table before the loop is compiled. The loop then need not check that it exists.</summary>
    public static (byte Low, byte High) Factor(byte factor) => (GaloisField.Multiply(factor, 1), 0);

    public static byte Low(byte bytes) => bytes;

    public static byte High(byte bytes) => 0;

    public static byte Product(byte factorLow, byte factorHigh, byte low, byte high) => GaloisField.Multiply(factorLow, low);

    public static byte Sum(byte a, byte b, byte c) => (byte)(a ^ b ^ c);
}
