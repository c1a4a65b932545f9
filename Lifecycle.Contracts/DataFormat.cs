namespace Lifecycle.Contracts;

/// <summary>The format of the stored data. It rises when a feature is first used that an older release would misread (ADR 81).</summary>
public static class DataFormat
{
    /// <summary>The highest that this version reads.</summary>
    public const int Current = 5;

    /// <summary>For each session of a service's role. Once the data has a later format, the first schema hides the tables.</summary>
    public static string SetSearchPath => $"set search_path = format_{Current}, public";

    /// <summary>Returns the <c>application_name</c> by which a session tells the database what it reads.</summary>
    public static string SessionName(string program) => $"{program} format {Current}";
}

/// <summary>A feature that releases before its format would misread.</summary>
/// <param name="Name">As the table <c>used_features</c> has it.</param>
public sealed record GuardedFeature(string Name, int Format);

/// <summary>A feature is off, because these services of an older release are running.</summary>
public sealed class OlderServicesException(string services) : Exception(services);
