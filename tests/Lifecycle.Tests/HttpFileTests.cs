using System.Text.RegularExpressions;

namespace Lifecycle.Tests;

/// <summary>Compares the .http files with the OpenAPI document, which <see cref="OpenApiTests"/> compares with the service.</summary>
public sealed partial class HttpFileTests
{
    [Fact]
    public void Every_request_of_the_http_files_names_a_route()
    {
        var routes = ApiDocuments
            .Operations(ApiDocuments.Committed("upload-api"))
            .Select(pair => pair.Name)
            .ToHashSet(StringComparer.Ordinal);
        HashSet<string> told = new(StringComparer.Ordinal);
        foreach (
            var file in Directory
                .EnumerateFiles(Repository.PathOf("docs/http"), "*.http")
                .Where(file => Path.GetFileName(file) != "streams.http")
        ) // Live.Tests checks this file
        {
            var text = File.ReadAllText(file);
            foreach (Match line in ApiDocuments.RequestLine().Matches(text))
            {
                var route = routes.SingleOrDefault(route => Matches(route, line.Groups["method"].Value, line.Groups["path"].Value));
                Assert.True(route is not null, $"{Path.GetFileName(file)}: {line.Value} is no route");
                told.Add(route);
            }

            // Every line that begins with a method matches, so no request is skipped.
            Assert.Equal(Method().Count(text), ApiDocuments.RequestLine().Count(text));
            Assert.True(ApiDocuments.RequestLine().Count(text) > 2);
        }

        Assert.Empty(routes.Where(route => !route.StartsWith("HEAD ", StringComparison.Ordinal)).Except(told, StringComparer.Ordinal));
    }

    [Fact]
    public void Every_variable_is_defined_in_its_file()
    {
        foreach (var file in Directory.EnumerateFiles(Repository.PathOf("docs/http"), "*.http"))
        {
            var text = File.ReadAllText(file);
            var defined = Definition().Matches(text).Select(match => match.Groups[1].Value).ToHashSet(StringComparer.Ordinal);
            Assert.All(Use().Matches(text), use =>
                Assert.True(defined.Contains(use.Groups[1].Value), $"{Path.GetFileName(file)}: {use.Value}")
            );
        }
    }

    /// <summary>A {{variable}} matches any parameter. Text matches the same text, {partNumber} or {name}.</summary>
    private static bool Matches(string route, string method, string path)
    {
        var (wanted, given) = (route.Split(' ')[1].Split('/'), path.Split('/'));
        return route.StartsWith($"{method} ", StringComparison.Ordinal)
            && wanted.Length == given.Length
            && wanted
                .Zip(given)
                .All(pair =>
                    pair.First == pair.Second
                    || (
                        pair.First.StartsWith('{')
                        && (pair.Second.StartsWith("{{", StringComparison.Ordinal) || pair.First is "{partNumber}" or "{name}")
                    )
                );
    }

    [GeneratedRegex("^(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS)\\b", RegexOptions.Multiline, 1000)]
    private static partial Regex Method();

    [GeneratedRegex(@"^(?:@|# @name )(\w+)", RegexOptions.Multiline, 1000)]
    private static partial Regex Definition();

    [GeneratedRegex(@"\{\{(\w+)", RegexOptions.None, 1000)]
    private static partial Regex Use();
}
