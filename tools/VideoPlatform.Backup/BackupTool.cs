using Amazon.S3;
using Microsoft.Extensions.Configuration;
using VideoPlatform.Backup.Backups;
using VideoPlatform.Backup.Places;
using VideoPlatform.Backup.Preflight;
using VideoPlatform.Backup.Restoring;
using VideoPlatform.Backup.Verifying;

namespace VideoPlatform.Backup;

/// <summary>Runs one command.</summary>
internal static class BackupTool
{
    private const int Interrupted = 130;

    /// <param name="configuration">The settings of the platform, unless <c>--state</c> names a state folder.</param>
    /// <returns>The exit code.</returns>
    public static async Task<int> RunAsync(string[] arguments, IConfiguration configuration, TextWriter output, CancellationToken ct)
    {
        if (arguments.Length == 0 || arguments.Contains("--help"))
        {
            using StreamReader help = new(typeof(BackupTool).Assembly.GetManifestResourceStream("help.txt")!);
            output.Write(await help.ReadToEndAsync(ct));
            return arguments.Length == 0 ? CommandException.WrongArguments : 0;
        }

        output = TextWriter.Synchronized(output);
        try
        {
            BackupArguments line = new(arguments);
            var settings = LocalPlatformSettings.Apply(configuration, line);
            if (line.Command == "preflight")
            {
                return await PreflightCommand.RunAsync(line, settings, output, ct);
            }

            IBackupPlace PlaceOf(string place) => BackupPlace.Open(place, settings);
            if (line is { Command: "verify", Place: { } stored })
            {
                return await new BackupCheck(PlaceOf(stored), output).RunAsync(line, ct);
            }

            await using PlatformStores stores = new(settings);
            Task<int> BackUpAsync() => new BackupCommand(stores, PlaceOf(line.PlaceOrFail), output).RunAsync(line, ct);
            return line.Command switch
            {
                "backup" when line.Has("--dry-run") => await BackUpAsync(),
                "backup" => await BackupStatus.RecordAsync(stores.Videos, BackUpAsync, output),
                "restore" => await new RestoreCommand(stores, PlaceOf(line.PlaceOrFail), output).RunAsync(line, ct),
                _ => await new PlatformCheck(stores, line.Value("--from") is { } from ? PlaceOf(from) : null, output).RunAsync(line, ct),
            };
        }
        catch (CommandException exception)
        {
            output.WriteLine(exception.Message);
            return exception.ExitCode;
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            output.WriteLine("Interrupted.");
            return Interrupted;
        }
        catch (Exception exception)
            when (Outages.IsOutage(exception)
                || exception
                    is IOException
                        or InvalidDataException
                        or UnauthorizedAccessException
                        or FormatException
                        or AmazonS3Exception
                        or PostgresException
            )
        {
            output.WriteLine($"Failed: {exception.Message}");
            return CommandException.Failed;
        }
    }
}
