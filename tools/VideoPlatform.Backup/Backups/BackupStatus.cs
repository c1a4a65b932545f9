namespace VideoPlatform.Backup.Backups;

/// <summary>Records how a backup ended, for alerts. One that is killed records nothing, and the age of the last success shows it.</summary>
internal static class BackupStatus
{
    private static readonly TimeSpan _within = TimeSpan.FromSeconds(10);

    /// <param name="backUp">Returns the exit code, which is passed on.</param>
    public static async Task<int> RecordAsync(NpgsqlDataSource database, Func<Task<int>> backUp, TextWriter output)
    {
        var exitCode = CommandException.Failed;
        try
        {
            return exitCode = await backUp();
        }
        finally
        {
            await WriteAsync(database, hasFailed: exitCode != 0, output);
        }
    }

    private static async Task WriteAsync(NpgsqlDataSource database, bool hasFailed, TextWriter output)
    {
        try
        {
            using CancellationTokenSource limit = new(_within);
            await database.ExecuteAsync(
                "update backup_status set has_failed = $1, succeeded_at = case when $1 then succeeded_at else now() end",
                [hasFailed],
                limit.Token
            );
        }
        catch (PostgresException exception) when (exception.SqlState == PostgresErrorCodes.UndefinedTable)
        {
            // The platform has not been upgraded yet.
        }
        catch (Exception exception) when (exception is NpgsqlException or OperationCanceledException || Outages.IsOutage(exception))
        {
            await output.WriteLineAsync($"The outcome could not be recorded for alerts: {exception.Message}");
        }
    }
}
