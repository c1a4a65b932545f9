namespace VideoPlatform.AppHost;

internal static class Programs
{
    /// <summary>Adds one of the platform's projects, which was built with the AppHost.</summary>
    public static IResourceBuilder<ProjectResource> AddProgram<TProject>(this IDistributedApplicationBuilder builder, string name)
        where TProject : IProjectMetadata, new() =>
#pragma warning disable CS0618 // its successor, AddDotnetProject, runs MSBuild at every start
        builder.AddProject<TProject>(name);
#pragma warning restore CS0618
}
