using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using VideoPlatform.AppHost.Servers;
using VideoPlatform.AppHost.State;
using VideoPlatform.Portability;

namespace VideoPlatform.AppHost.Running;

internal static class RunMode
{
    /// <summary>Does what must precede the model, which depends on the programs and the state folder.</summary>
    public static void PrepareRun(this IDistributedApplicationBuilder builder)
    {
        if (builder.ExecutionContext.IsRunMode)
        {
            PinnedPrograms.Use(builder.Repository, PinnedPrograms.Tesseract);
            PinnedPrograms.Use(builder.Repository, PinnedPrograms.Platform);
            PinnedPrograms.Use(builder.Repository, MediaMtxServer.Name);
            if (builder.Configuration[ServerProcesses.ContainersSetting] is null && builder.HasStoreData)
            {
                Console.WriteLine($"Using the stores in {StateFolder.Of(builder)}. If your data are in containers, add --containers.");
            }

            FormatOneState.Migrate(StateFolder.Of(builder), usesContainers: !builder.RunsProcesses());
        }
    }

    /// <summary>
    /// Adds what a run needs beyond the model: one platform per state folder, built programs, restarts, and a report. Changes nothing in
    /// publish mode.
    /// </summary>
    public static IDistributedApplicationBuilder AddRunMode(this IDistributedApplicationBuilder builder)
    {
        if (builder.ExecutionContext.IsPublishMode)
        {
            return builder;
        }

        builder.Configuration["DcpPublisher:WaitForResourceCleanup"] = "true"; // otherwise a quick restart finds its old servers
        builder.Configuration["ASPIRE_DASHBOARD_TELEMETRY_OPTOUT"] ??= "true"; // it would report the machine and its use to Microsoft
        builder.Configuration[StartReport.FileSetting] ??= Path.Combine(StateFolder.Of(builder), "endpoints.json"); // for scripts/backup
        if (builder.RunsProcesses())
        {
            builder.Configuration["DcpPublisher:ContainerRuntime"] ??= AbsentEngine();
        }

        // Stopping a start makes Aspire log every cancelled step, which would bury the reason.
        StartFailure failure = new();
        builder.Services.AddLogging(logging =>
            logging
                .AddFilter("Aspire.Hosting", level => level >= LogLevel.Warning && !failure.Reason.IsCompleted)
                .AddFilter(typeof(RestartOnExit).FullName, _ => !failure.Reason.IsCompleted)
                .AddFilter("Microsoft", level => level >= LogLevel.Error && !failure.Reason.IsCompleted)
                .AddFilter("Polly", LogLevel.Error)
                .AddFilter("Microsoft.Extensions.Diagnostics.HealthChecks", LogLevel.None)
        ); // a failed check shows as the resource's state
        builder.SeparateVolumes();
        builder.RunBuiltPrograms();
        builder.KeepStartOrder();
        builder.AddPlatformCommands();
        builder.AddServiceCommands();
        builder.Services.AddRetryingHealthChecks().AddSingleton<RestartOnExit>().AddSingleton<StartReport>().AddSingleton(failure);
        builder.Eventing.Subscribe<BeforeStartEvent>(
            async (start, ct) =>
            {
                var services = start.Services;
                var life = services.GetRequiredService<IHostApplicationLifetime>();
                var folder = StateFolder.Of(builder);
                var hasRunBefore = StateFolder.WasLocked(folder);
                var held = StateFolder.TryLock(folder)
                    ?? throw new DistributedApplicationException(
                        $"Another platform is using {folder}. Stop it, or start this one with --ephemeral."
                    );
                life.ApplicationStopped.Register(held.Dispose);
                RequirePrograms(builder);
                // Scripts wait for this file, and the last run's has other ports.
                if (builder.Configuration[StartReport.FileSetting] is { } endpoints && File.Exists(endpoints))
                {
                    File.Delete(endpoints);
                }

                if (builder.RunsProcesses())
                {
                    builder.KeepServerOrigin();
                }

                await FixedPorts.RequireAsync(builder, hasRunBefore, ct);

                // Not hosted services: those start only after the orchestrator has started everything, waits included.
                IReadOnlyList<IResource> running = [.. builder.Resources.Where(Runs)];
                _ = StopOnFailureAsync(services.GetRequiredService<RestartOnExit>().RunAsync(life.ApplicationStopping), life);
                if (!builder.Configuration.GetValue<bool>("Report:Off"))
                {
                    _ = StopOnFailureAsync(services.GetRequiredService<StartReport>().RunAsync(running, life.ApplicationStopping), life);
                }
            }
        );
        return builder;
    }

    /// <summary>Ends a run that cannot start with the reason and exit code 2, instead of a stack trace and a core dump.</summary>
    public static void ExplainRefusedStart() =>
        AppDomain.CurrentDomain.UnhandledException += static (_, unhandled) =>
        {
            if (((Exception)unhandled.ExceptionObject).GetBaseException() is DistributedApplicationException refusal)
            {
                Console.Error.WriteLine(refusal.Message);
                Environment.Exit(2);
            }
        };

    /// <summary>
    /// Whether a resource runs until it is stopped. Steps end by themselves; databases and connection strings exist only in the model.
    /// </summary>
    public static bool Runs(IResource resource) =>
        resource is (ProjectResource or ServerProcess or ContainerResource) && resource.Annotations.OfType<EndpointAnnotation>().Any();

    /// <summary>Runs until the platform is stopped. Deletes temporary state, also after a start that failed.</summary>
    public static void BuildAndRun(this IDistributedApplicationBuilder builder)
    {
        var isTemporary = builder.Configuration.GetValue<bool>(StateFolder.TemporarySetting);
        var application = builder.Build();
        var stopping = application.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
        try
        {
            application.Run();
        }
        catch (Exception exception) when (stopping.IsCancellationRequested && exception.GetBaseException() is OperationCanceledException)
        {
            // The platform was stopped during its start.
        }
        catch (Exception exception) when (isTemporary && exception.GetBaseException() is DistributedApplicationException)
        {
            Directory.Delete(StateFolder.Of(builder), recursive: true);
            throw;
        }

        if (isTemporary)
        {
            Directory.Delete(StateFolder.Of(builder), recursive: true);
        }
    }

    /// <summary>Names the missing step before anything starts. The servers' scripts do that for their own programs.</summary>
    private static void RequirePrograms(IDistributedApplicationBuilder builder)
    {
        if (builder.RunsProcesses() && !OperatingSystem.IsLinux())
        {
            throw new DistributedApplicationException("Without Linux, the servers run as containers. Start Docker or Podman.");
        }

        if (builder.Configuration["transcoder:ffmpegPath"] is null && Executables.Find("ffmpeg") is null)
        {
            throw new DistributedApplicationException(
                $"ffmpeg is missing. {(OperatingSystem.IsLinux() ? "Run: scripts/setup" : "Install it, and put it on PATH.")}"
            );
        }
    }

    /// <summary>
    /// Returns a container engine that this machine is unlikely to have. Otherwise the orchestrator runs the engine's client every few
    /// seconds, although no resource is a container.
    /// </summary>
    private static string AbsentEngine() => Executables.Find("podman") is null ? "podman" : "docker";

    /// <summary>Nothing awaits these tasks, so a failed one ends the run.</summary>
    private static async Task StopOnFailureAsync(Task task, IHostApplicationLifetime life)
    {
        try
        {
            await task;
        }
        catch (OperationCanceledException) when (life.ApplicationStopping.IsCancellationRequested)
        {
            // The run has ended.
        }
        catch (Exception exception)
        {
            var reason = exception is DistributedApplicationException ? exception.Message : $"a part of the AppHost failed. {exception}";
            Console.Error.WriteLine($"The platform is stopping because {reason}");
            Environment.ExitCode = 2;
            life.StopApplication();
        }
    }
}
