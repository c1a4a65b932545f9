namespace Storage.Metadata.Batching;

internal static class BatchFailures
{
    /// <summary>Postgres rejects single statements, but an outage affects all of them.</summary>
    public static bool IsOfOneStatement(Exception exception) => exception is PostgresException;
}
