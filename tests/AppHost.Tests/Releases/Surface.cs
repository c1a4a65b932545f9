using System.Text.RegularExpressions;

namespace AppHost.Tests.Releases;

/// <summary>One thing that users can rely on, such as the item <c>--state</c> of the subject <c>command run</c>.</summary>
internal sealed record Promise(string Subject, string Item)
{
    public override string ToString() => $"{Subject}: {Item}";
}

/// <summary>Everything that users of one version can rely on. As text, it has a line for each subject: <c>SUBJECT: ITEM ITEM</c>.</summary>
internal static class Surface
{
    public static async Task<IReadOnlyList<Promise>> OfAsync(Checkout version)
    {
        List<Promise> services = [];
        foreach (var service in version.Services)
        {
            services.AddRange(await DescribeAsync(version, service));
        }

        return [.. services, .. OfSources(version, services)];
    }

    /// <param name="services">Contains the routes that the gateway can publish.</param>
    public static IReadOnlyList<Promise> OfSources(Checkout version, IEnumerable<Promise> services) =>
        [.. GatewaySurface.Of(version, services), .. OpenApiSurface.Of(version), .. CommandSurface.Of(version), .. NamesInCode(version)];

    public static IEnumerable<Promise> Parse(IEnumerable<string> lines) =>
        from line in lines
        let parts = line.Split(": ", 2)
        from item in parts[1].Split(' ')
        select new Promise(parts[0], item);

    public static IEnumerable<string> Format(IEnumerable<Promise> promises) =>
        promises
            .Distinct()
            .GroupBy(promise => promise.Subject, promise => promise.Item)
            .Select(subject => $"{subject.Key}: {string.Join(' ', subject.Order(StringComparer.Ordinal))}")
            .Order(StringComparer.Ordinal);

    /// <summary>Returns what a release has and the current version lacks.</summary>
    public static IEnumerable<Promise> Broken(IEnumerable<Promise> released, IEnumerable<Promise> current)
    {
        var subjects = current.ToLookup(promise => promise.Subject, promise => promise.Item);
        return from subject in released.GroupBy(promise => promise.Subject, promise => promise.Item)
            where !IsRenamedType(subject)
            from item in subject.Except(subjects[subject.Key])
            select new Promise(subject.Key, item);

        // The name of a C# type is no promise, if another type of the same service has all of its fields.
        bool IsRenamedType(IGrouping<string, string> type) =>
            type.Key.Split(' ') is ["json", var service, _]
            && !subjects.Contains(type.Key)
            && subjects.Any(other => other.Key.StartsWith($"json {service} ", StringComparison.Ordinal) && !type.Except(other).Any());
    }

    public static Regex Pattern(string pattern) => new(pattern, RegexOptions.Multiline, TimeSpan.FromSeconds(10));

    /// <summary>Returns everything that the pattern's group <c>it</c> captures.</summary>
    public static IEnumerable<string> Find(string pattern, params IEnumerable<string> texts) =>
        Pattern(pattern).Matches(string.Join('\n', texts)).SelectMany(match => match.Groups["it"].Captures).Select(found => found.Value);

    /// <summary>Finds our own headers, and the request fields that a service reads without a JSON type.</summary>
    private static IEnumerable<Promise> NamesInCode(Checkout version) =>
        [
            .. Find(@"""(?<it>X-[A-Z][\w-]+)""", version.ProductFiles(".cs").Select(version.Read))
                .Select(name => new Promise("headers", name)),
            .. from service in version.Services
            from name in Find(@"\b(fields|fragment)\.(?!Refuse)\w+\(""(?<it>\w+)""", version.SourcesOf(service))
            select new Promise($"request {service}", name),
        ];

    /// <summary>Runs a service with <see cref="ServiceSurface"/> in it, which ends it before it connects or listens.</summary>
    private static async Task<IEnumerable<Promise>> DescribeAsync(Checkout version, string service)
    {
        var folder = Directory.CreateTempSubdirectory("surface-");
        try
        {
            var file = Path.Combine(folder.FullName, "surface.txt");
            await using ProductProcess process = new(
                version.ProgramOf(service),
                [],
                ("DOTNET_STARTUP_HOOKS", typeof(Surface).Assembly.Location),
                ("DOTNET_ROLL_FORWARD", "Major"), // the hook needs this version's runtime
                (ServiceSurface.FileVariable, file),
                (ServiceSurface.ProjectsVariable, string.Join(' ', version.Projects)),
                ("DOTNET_ENVIRONMENT", "Development"),
                ("ASPNETCORE_CONTENTROOT", folder.FullName),
                ("ConnectionStrings__videodb", "Host=unused.invalid"),
                ("ConnectionStrings__storagedb", "Host=unused.invalid"),
                ("ConnectionStrings__messaging", "amqp://unused.invalid"),
                ("ConnectionStrings__storage", "Endpoint=http://unused.invalid;AccessKey=a;SecretKey=s"),
                ("STATE_DIRECTORY", folder.FullName)
            );
            await process.ExitedAsync().WaitAsync(TimeSpan.FromMinutes(2), Ct);
            Assert.True(File.Exists(file), $"{service} has not described itself:\n{process.Output}");
            return Parse(await File.ReadAllLinesAsync(file, Ct));
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
