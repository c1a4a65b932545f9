// Backs up, restores and verifies a platform: scripts/backup, scripts/restore and scripts/verify start it. See
// docs/administering/backup.md.
using System.Runtime.InteropServices;
using Microsoft.Extensions.Configuration;
using VideoPlatform.Backup;

using CancellationTokenSource stop = new();
void Stop(PosixSignalContext signal)
{
    signal.Cancel = true;
    stop.Cancel();
}

using var interrupted = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
using var terminated = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
return await BackupTool.RunAsync(args, new ConfigurationBuilder().AddEnvironmentVariables().Build(), Console.Out, stop.Token);
