using VideoPlatform.Portability;

namespace VideoPlatform.AppHost.State;

/// <summary>
/// A secret that is generated once and stored beside the data it protects. Aspire stores secrets in the user's home, which all clones
/// share. If a secret were lost there, the existing data would refuse the new one.
/// </summary>
internal sealed class PersistedSecret(string file, GenerateParameterDefault generated) : ParameterDefault
{
    public override string GetDefaultValue()
    {
        if (!File.Exists(file))
        {
            FileRights.CreatePrivateFolder(Path.GetDirectoryName(file)!);
            // Write and rename, so that a crash never leaves an incomplete secret.
            var written = $"{file}.new";
            using (StreamWriter writer = new(FileRights.CreatePrivateFile(written, FileMode.Create)))
            {
                writer.Write(generated.GetDefaultValue());
            }

            File.Move(written, file);
        }

        return File.ReadAllText(file);
    }

    public override void WriteToManifest(Aspire.Hosting.Publishing.ManifestPublishingContext context) => generated.WriteToManifest(context);
}

internal static class PersistedSecretExtensions
{
    /// <summary>Adds a generated secret of letters and digits. A deployment generates its own.</summary>
    /// <param name="name">Name of the parameter. <c>Parameters:NAME</c> sets its value.</param>
    public static IResourceBuilder<ParameterResource> AddSecret(this IDistributedApplicationBuilder builder, string name, int minLength) =>
        builder.AddParameter(
            name,
            new PersistedSecret(Path.Combine(StateFolder.Of(builder), "secrets", name), new() { MinLength = minLength, Special = false }),
            secret: true
        );
}
