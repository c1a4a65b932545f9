namespace VideoPlatform.AppHost;

internal static class Images
{
    private const string Debian = "debian";

    /// <summary>Sets the server's image to its tag in images.txt, or to its digest if scripts/pin-images has added one.</summary>
    public static IResourceBuilder<T> WithExactImage<T>(this IResourceBuilder<T> server)
        where T : ContainerResource
    {
        var image = server.Resource.Annotations.OfType<ContainerImageAnnotation>().Last().Image;
        var line = Find(server.ApplicationBuilder, image);
        return line.Split("@sha256:") is [_, var digest] ? server.WithImageSHA256(digest) : server.WithImageTag(line[(image.Length + 1)..]);
    }

    /// <summary>Adds Debian's nginx with NAME.conf.template.</summary>
    public static IResourceBuilder<ContainerResource> AddNginx(this IDistributedApplicationBuilder builder, string name) =>
        builder
            .AddDockerfile(name, ".", "Servers/nginx-image/Dockerfile")
            .WithBuildArg("BASE", Find(builder, Debian))
            .WithBuildArg("SITE", name);

    /// <summary>Builds a service's image from its published program.</summary>
    public static IResourceBuilder<ContainerResource> WithServiceImage(this IResourceBuilder<ContainerResource> service, string projectFile)
    {
        // Services that reference the media engine start ffmpeg or ffprobe.
        var runtime = File.ReadAllText(projectFile).Contains("VideoPlatform.Media.csproj") ? "media" : "dotnet";
        return service
            .WithDockerfile("../artifacts/publish", "../../deploy/Dockerfile")
            .WithBuildArg("BASE", Find(service.ApplicationBuilder, Debian))
            .WithBuildArg("RUNTIME", runtime)
            .WithBuildArg("PROGRAM", Path.GetFileNameWithoutExtension(projectFile));
    }

    /// <returns>The image's line in images.txt: <c>IMAGE:TAG[@sha256:DIGEST]</c>.</returns>
    private static string Find(IDistributedApplicationBuilder builder, string image) =>
        File.ReadLines(Path.Combine(builder.AppHostDirectory, "images.txt"))
            .FirstOrDefault(line => line.StartsWith($"{image}:", StringComparison.Ordinal))
        ?? throw new DistributedApplicationException($"images.txt has no line for {image}.");
}
