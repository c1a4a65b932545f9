using VideoPlatform.AppHost.State;
using VideoPlatform.Portability;

namespace VideoPlatform.AppHost.Running;

internal static class BuiltPrograms
{
    /// <summary>
    /// In run mode, starts every project as its built program. Aspire's "dotnet run" costs 1.5 CPU seconds, 68 MiB and a permanent process
    /// for each. The artifacts folder has the programs beside the AppHost's own output, in the same configuration.
    /// </summary>
    public static void RunBuiltPrograms(this IDistributedApplicationBuilder builder)
    {
        DirectoryInfo output = new(AppContext.BaseDirectory);
        foreach (var project in builder.Resources.OfType<ProjectResource>())
        {
            var path = project.GetProjectMetadata().ProjectPath;
            var name = Path.GetFileNameWithoutExtension(path);
            builder
                .CreateResourceBuilder(project)
                .WithAnnotation(
                    new ExecutableAnnotation
                    {
                        Command = Path.Combine(output.Parent!.Parent!.FullName, name, output.Name, Executables.FileNameOf(name)),
                        WorkingDirectory = Path.GetDirectoryName(path)!,
                    }
                )
                .WithEnvironment("STATE_DIRECTORY", Directory.CreateDirectory(StateFolder.DataOf(builder, project.Name)).FullName)
                // With Aspire's default, exports every second, the start takes 74 seconds of CPU time instead of 63.
                .WithEnvironment("OTEL_METRIC_EXPORT_INTERVAL", "30000")
                .WithEnvironment("OTEL_BSP_SCHEDULE_DELAY", "5000")
                .WithEnvironment("OTEL_BLRP_SCHEDULE_DELAY", "5000")
                // Aspire's default, always_on, would trace the answers to polls, although their senders do not.
                .WithEnvironment("OTEL_TRACES_SAMPLER", "parentbased_always_on")
                .WithEnvironment("DOTNET_TieredPGO", "0")
                .WithEnvironment("DOTNET_gcServer", "0"); // server GC has a heap per core: 80 MiB with 15 services
        }
    }
}
