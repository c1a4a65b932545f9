using System.Diagnostics;
using System.Text.Json.Nodes;

namespace AppHost.Tests;

/// <summary>
/// Compares the deployment manifest, and what is made from it, with the committed files. UPDATE_MANIFEST=1 rewrites them, and their diff is
/// reviewed like code.
/// </summary>
public sealed class ManifestTests
{
    /// <summary>Also covers <c>./run --help</c>, which passes its arguments on.</summary>
    [Fact]
    public async Task Help_names_the_options_and_starts_nothing()
    {
        await using ProductProcess help = new(AppHostProcess.Program, ["--help"]);
        await help.ExitedAsync();
        Assert.Equal(0, help.ExitCode);
        Assert.All((string[])["./run", "--state", "--containers"], option =>
            Assert.Contains(option, help.Output, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task A_wrong_option_is_explained_without_a_stack_trace()
    {
        await using ProductProcess run = new(AppHostProcess.Program, ["--state"]);
        await run.ExitedAsync();
        Assert.Equal((2, "--state needs a value. See --help."), (run.ExitCode, run.Output.Trim()));
    }

    [Fact]
    public async Task The_manifest_is_the_reviewed_one_and_compose_runs_what_it_says()
    {
        var folder = Directory.CreateTempSubdirectory("manifest-");
        var file = Path.Combine(folder.FullName, "aspire-manifest.json");
        using var publish = Process.Start(
            "dotnet",
            ["exec", AppHostProcess.Program, "--mediamtx", "--publisher", "manifest", "--output-path", file]
        );
        await publish.WaitForExitAsync(Ct);
        Assert.Equal(0, publish.ExitCode);
        // As if it lay in a folder of the repository.
        var text = (await File.ReadAllTextAsync(file, Ct)).Replace(
            $"\"{Path.GetRelativePath(folder.FullName, Repository.Root)}/",
            "\"../",
            StringComparison.Ordinal
        );
        folder.Delete(recursive: true);
        Assert.DoesNotContain(":latest", text, StringComparison.Ordinal);
        // podman-compose 1.0 leaves a variable with an empty default as it is written.
        Assert.DoesNotContain(":-}", new ComposeFile(JsonNode.Parse(text)!).Render(), StringComparison.Ordinal);
        ComposeFile compose = new(JsonNode.Parse(text)!);
        foreach (
            var (document, content) in (IEnumerable<(string, string)>)
                [
                    ("tests/AppHost.Tests/aspire-manifest.json", text),
                    ("deploy/compose.yaml", compose.Render()),
                    ("deploy/.env.example", compose.RenderParameters()),
                ]
        )
        {
            if (Environment.GetEnvironmentVariable("UPDATE_MANIFEST") == "1")
            {
                await File.WriteAllTextAsync(Repository.PathOf(document), content, Ct);
            }

            Assert.Equal(await File.ReadAllTextAsync(Repository.PathOf(document), Ct), content);
        }
    }
}
