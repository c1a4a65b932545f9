using System.Text;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Lifecycle.Contracts;
using Lifecycle.Contracts.Jobs;
using Lifecycle.Contracts.Live;
using Lifecycle.Contracts.Tasks;
using Lifecycle.Contracts.Videos;
using Lifecycle.Contracts.Webhooks;
using VideoPlatform.ServiceDefaults;

namespace Lifecycle.Tests;

/// <summary>Compares the documents with the code.</summary>
public sealed partial class Documents
{
    [Fact]
    public void Lifecycle_md_holds_the_tables_as_they_are()
    {
        var document = File.ReadAllText(Repository.PathOf("docs/developing/lifecycle.md"));
        Assert.Contains(Render(VideoLifecycle.Table), document, StringComparison.Ordinal);
        Assert.Contains(Render(JobLifecycle.Table), document, StringComparison.Ordinal);
        Assert.Contains(Render(TaskLifecycle.Table), document, StringComparison.Ordinal);
        Assert.Contains(Render(DeliveryLifecycle.Table), document, StringComparison.Ordinal);
        Assert.Contains(Render(StreamLifecycle.Table), document, StringComparison.Ordinal);
        Assert.Contains(Render(ProvisionWorkflow.Table), document, StringComparison.Ordinal);
        Assert.Contains(Render(LiveSessionLifecycle.Table), document, StringComparison.Ordinal);
    }

    [Fact]
    public void Errors_md_lists_every_problem()
    {
        var document = File.ReadAllText(Repository.PathOf("docs/integrating/errors.md"));
        foreach (var problem in typeof(Problems).GetFields().Select(field => field.GetValue(null)).OfType<Problem>())
        {
            Assert.Contains($"| {problem.Status} | `{problem.Code}` | {problem.Title} |", document, StringComparison.Ordinal);
        }
    }

    /// <summary>Each key of the Transcoding API's configuration file has a row, or is a setting of the same name.</summary>
    [Fact]
    public void Settings_md_says_where_every_key_of_config_yaml_is()
    {
        const string Keys = """
            server: port host readTimeout writeTimeout shutdownTimeout
            database: host port user password dbname sslmode maxConns minConns
            storage: endpoint accessKeyID secretAccessKey bucketName region useSSL
            queue: host port user password vhost
            transcoder: workerCount tempDir ffmpegPath ffprobePath maxConcurrent chunkSize
            redis: host port password db
            ratelimit: requestsPerSecond burst
            quota: defaultDailyLimit resetHour
            monitoring: metricsInterval healthCheckInterval
            webhooks: maxRetries timeout
            """;
        var document = File.ReadAllText(Repository.PathOf("docs/administering/settings.md"));
        foreach (var line in Keys.Split('\n', StringSplitOptions.TrimEntries))
        {
            var section = line.Split(": ")[0];
            Assert.All(line.Split(": ")[1].Split(' '), key =>
                Assert.True(
                    document.Contains($"`{section}.*`", StringComparison.Ordinal)
                        || document.Contains($"`{section}.{key}`", StringComparison.Ordinal)
                        || document.Contains($"`{section}:{key}`", StringComparison.Ordinal),
                    $"{section}.{key}"
                )
            );
        }
    }

    [Fact]
    public void The_index_lists_every_adr_with_its_status()
    {
        var index = File.ReadAllText(Repository.PathOf("docs/adr/README.md"));
        var records = Directory.GetFiles(Repository.PathOf("docs/adr"), "0*.md");
        Assert.NotEmpty(records);
        foreach (var file in records)
        {
            Assert.Matches($@"\({Regex.Escape(Path.GetFileName(file))}\) \| (accepted|superseded|(partly )?withdrawn)", index);
        }
    }

    [Fact]
    public void Every_relative_link_in_the_documents_leads_somewhere()
    {
        string[] documents =
        [
            .. Directory.EnumerateFiles(Repository.PathOf("."), "*.md"),
            Repository.PathOf("bench/RESULTS.md"),
            .. Directory.EnumerateFiles(Repository.PathOf("docs"), "*.md", SearchOption.AllDirectories),
        ];
        foreach (var document in documents)
        {
            foreach (Match link in Link().Matches(File.ReadAllText(document)))
            {
                var target = link.Groups[1].Value.Split('#')[0];
                var path = Path.Combine(Path.GetDirectoryName(document)!, target);
                Assert.True(target.Length == 0 || File.Exists(path) || Directory.Exists(path), $"{document} links to {target}");
            }
        }
    }

    [Fact]
    public void Architecture_md_holds_which_project_references_which()
    {
        StringBuilder picture = new("```mermaid\nflowchart LR\n");
        foreach (var project in Repository.Projects.Select(Repository.PathOf))
        {
            var references = XDocument
                .Load(project)
                .Descendants("ProjectReference")
                .Attributes("Include")
                .Select(path => Path.GetFileNameWithoutExtension(path.Value))
                .Order(StringComparer.Ordinal)
                .ToList();
            var arrows = references.Count > 0 ? $" --> {string.Join(" & ", references)}" : "";
            picture.Append($"    {Path.GetFileNameWithoutExtension(project)}{arrows}\n");
        }

        Assert.True(
            File.ReadAllText(Repository.PathOf("docs/developing/architecture.md")).Contains($"{picture}```", StringComparison.Ordinal),
            $"If the references are meant to be as they are, put this picture into docs/developing/architecture.md:\n{picture}```"
        );
    }

    private static string Render<TState, TTrigger>(StateTable<TState, TTrigger> table)
        where TState : struct, Enum
        where TTrigger : struct, Enum
    {
        StringBuilder text = new("| from | trigger | to | who | recovery |\n|---|---|---|---|---|\n");
        foreach (var row in table.Transitions)
        {
            text.Append(
                $"| {(row.From is { } from ? table.NameOf(from) : "-")} | {row.Trigger} | {table.NameOf(row.To)} | {row.Who} | "
                    + $"{row.Rescue} |\n"
            );
        }

        return text.ToString();
    }

    [GeneratedRegex(@"\]\((?!https?:|mailto:)([^)\s]+)\)", RegexOptions.None, 1000)]
    private static partial Regex Link();
}
