namespace Lifecycle.Contracts.Live;

/// <summary>The highest bit rate of a live input, for workers and for the spool.</summary>
public static class InputRate
{
    public const long MaxBytesPerSecond = 50_000_000 / 8;

    public const string TooHigh = "The input exceeds the maximum of 50 Mbit/s. Lower the encoder's bit rate.";
}
