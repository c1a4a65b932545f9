using System.Globalization;
using Microsoft.Extensions.Configuration;

namespace VideoPlatform.Backup.Preflight;

/// <summary>Tries what the platform needs of each store that has a connection string. It can run beside a platform.</summary>
internal static class PreflightCommand
{
    /// <returns>The exit code.</returns>
    public static async Task<int> RunAsync(BackupArguments line, IConfiguration settings, TextWriter output, CancellationToken ct)
    {
        string? Given(string name) => settings.GetConnectionString(name) is { Length: > 0 } text ? text : null;
        if (line.Place is not null || (Given("videodb") ?? Given("storagedb") ?? Given("messaging") ?? Given("storage")) is null)
        {
            throw new CommandException(
                "Name the stores in ConnectionStrings__postgres, __messaging and __storage, or in deploy/.env. "
                    + "See docs/administering/stores.md.",
                CommandException.WrongArguments
            );
        }

        if (!double.TryParse(settings["Uploads:SessionHours"] ?? "24", CultureInfo.InvariantCulture, out var sessionHours))
        {
            throw new CommandException("Uploads:SessionHours must be a number.", CommandException.WrongArguments);
        }

        PreflightReport report = new(output, ct);
        foreach (var database in PlatformDatabase.All)
        {
            await CheckAsync("Postgres", database.Name, text => new PostgresPreflight(database, text, report).RunAsync());
        }

        await CheckAsync("RabbitMQ", "messaging", text => BrokerPreflight.RunAsync(text, report));
        await CheckAsync("S3", "storage", text => BucketPreflight.RunAsync(text, sessionHours, report));
        output.WriteLine($"Failed: {report.Failures}. Warnings: {report.Warnings}.");
        return report.Failures == 0 ? 0 : CommandException.Failed;

        async Task CheckAsync(string store, string name, Func<string, Task> check)
        {
            var text = Given(name);
            output.WriteLine($"{store} ({name}){(text is null ? ": no connection string, not checked" : "")}");
            await (text is null ? Task.CompletedTask : check(text));
        }
    }
}
