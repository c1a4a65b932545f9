// Migrates the databases, grants each service's role its rights, and exits. Services wait for it.
using System.Runtime.InteropServices;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;
using Npgsql;
using VideoPlatform.Migrations;
using VideoPlatform.ServiceDefaults;

var configuration = new ConfigurationBuilder().AddEnvironmentVariables().AddCommandLine(args).Build();
using var logs = LoggerFactory.Create(logging =>
    logging.AddSimpleConsole(console => console.SingleLine = true).AddFilter("Npgsql", LogLevel.Warning)
);
string Required(string setting) =>
    configuration[setting]
    ?? throw new InvalidOperationException($"{setting} is not set. Start the platform with ./run, or see docs/administering/settings.md.");

foreach (var database in PlatformDatabase.All)
{
    var connection = Required($"ConnectionStrings:{database.Name}");
    await PlatformDatabase.CreateAsync(connection, CancellationToken.None);
    // Without a timeout, because building an index takes as long as its table is large.
    await using var source = NpgsqlDataSource.Create(new NpgsqlConnectionStringBuilder(connection) { CommandTimeout = 0 }.ToPrimary());
    await database.PrepareAsync(source, role => Required($"Roles:{role}"), logs, CancellationToken.None);
}

// For a host that restarts every program that exits, as Azure Container Apps does.
if (configuration.GetValue<bool>("StayRunning"))
{
    TaskCompletionSource stopped = new(TaskCreationOptions.RunContinuationsAsynchronously);
    using var signal = PosixSignalRegistration.Create(PosixSignal.SIGTERM, context => context.Cancel = stopped.TrySetResult());
    await stopped.Task;
}
