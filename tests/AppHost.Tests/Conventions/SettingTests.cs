using System.Collections;
using System.Globalization;
using System.Reflection;
using System.Runtime.Loader;

namespace AppHost.Tests.Conventions;

/// <summary>
/// Compares the settings tables in the documents with the options classes of all services. With <c>UPDATE_SETTINGS=1</c> it corrects the
/// defaults, removes the rows of deleted settings and adds rows for new ones, whose meaning must then be written.
/// </summary>
public sealed class SettingTests
{
    private const string Heading = "| setting | default | meaning |";

    /// <summary>Settings that the AppHost, the telemetry or the start of a service reads without an options class.</summary>
    private static readonly HashSet<string> _withoutClass =
    [
        "ConnectionStrings:messaging",
        "ConnectionStrings:storage",
        "ConnectionStrings:videodb",
        "FaultPoints:Directory",
        "Gateway:RequestsPerSecond",
        "Gateway:TrustedProxies",
        "OTEL_EXPORTER_OTLP_ENDPOINT",
        "PORT",
        "Roles:ROLE",
        "transcoder:workerCount",
    ];

    [Fact]
    public void Each_setting_has_a_row_with_its_default()
    {
        // A name has several defaults if services have different ones. Their rows are in the order of the classes' names.
        var settings = Settings()
            .Distinct()
            .GroupBy(setting => setting.Name, StringComparer.Ordinal)
            .ToDictionary(same => same.Key, same => new Queue<string?>(same.Select(setting => setting.Default)), StringComparer.Ordinal);
        var documents = Repository
            .Files(".md")
            .Select(file => (File: Repository.PathOf(file), Lines: File.ReadAllLines(Repository.PathOf(file))))
            .Where(document => document.Lines.Contains(Heading))
            .Select(document => (document.File, document.Lines, Corrected: Correct(document.Lines, settings).ToList()))
            .ToList();
        foreach (var (name, defaults) in settings)
        {
            foreach (var value in defaults)
            {
                var section = $"| `{name[..(name.IndexOf(':', StringComparison.Ordinal) + 1)]}";
                var rows = documents.Find(document => document.Corrected.Exists(IsOfSection)).Corrected;
                Assert.True(rows is not null, $"{name} has no row, and there is no table with settings of its section.");
                rows.Insert(rows.FindLastIndex(IsOfSection) + 1, $"| `{name}` | {value ?? "none"} | |");

                bool IsOfSection(string line) => line.StartsWith(section, StringComparison.Ordinal);
            }
        }

        if (Environment.GetEnvironmentVariable("UPDATE_SETTINGS") == "1")
        {
            documents.ForEach(document => File.WriteAllLines(document.File, document.Corrected));
        }

        var different = documents.SelectMany(document => document.Corrected.Except(File.ReadLines(document.File)).Take(5)).ToList();
        var surplus = documents.SelectMany(document => File.ReadLines(document.File).Except(document.Corrected).Take(5)).ToList();
        Assert.True(
            different.Count + surplus.Count == 0,
            $"Set UPDATE_SETTINGS=1 to correct the tables.\nThe code has:\n{string.Join('\n', different)}\n"
                + $"The documents have:\n{string.Join('\n', surplus)}"
        );
        Assert.All(documents.SelectMany(document => document.Corrected), line =>
            Assert.False(line.EndsWith("| |", StringComparison.Ordinal), line)
        );
    }

    /// <summary>Returns the lines with the right defaults, and removes the settings that have a row from the dictionary.</summary>
    private static IEnumerable<string> Correct(IEnumerable<string> lines, Dictionary<string, Queue<string?>> settings)
    {
        var isTable = false;
        foreach (var line in lines)
        {
            isTable = line == Heading || (isTable && line.StartsWith('|'));
            if (
                !isTable
                || !line.StartsWith("| `", StringComparison.Ordinal)
                || line.Split(" | ", 3) is not [var names, var shown, var meaning]
            )
            {
                yield return line;
            }
            else if (names.Split('`')[1] is var name && settings.TryGetValue(name, out var defaults))
            {
                if (defaults.TryDequeue(out var value))
                {
                    yield return $"{names} | {value ?? shown} | {meaning}";
                }
            }
            else if (_withoutClass.Contains(name))
            {
                yield return line;
            }
        }
    }

    private static IEnumerable<(string Name, string? Default)> Settings() =>
        Repository
            .Projects.Select(project => Repository.ProgramOf(Path.GetFileNameWithoutExtension(project)))
            .Where(program => File.Exists(Path.ChangeExtension(program, "runtimeconfig.json")))
            .SelectMany(program => new ProgramContext(program).OwnAssemblies())
            .SelectMany(assembly => assembly.GetTypes())
            .OrderBy(type => type.FullName, StringComparer.Ordinal)
            .SelectMany(type =>
                type.GetField("Section") is { IsLiteral: true } section ? Of(type, (string)section.GetRawConstantValue()!) : []
            );

    private static IEnumerable<(string Name, string? Default)> Of(Type type, string section)
    {
        var options = Activator.CreateInstance(type);
        foreach (var property in type.GetProperties(BindingFlags.Public | BindingFlags.Instance))
        {
            var value = property.GetValue(options);
            if (property.SetMethod is not { IsPublic: true } && value is not IList)
            {
                continue;
            }

            var name = $"{section}:{NameOf(property, isLower: char.IsLower(section[0]))}";
            IEnumerable<(string, string?)> settings = value switch
            {
                IDictionary => Of(property.PropertyType.GenericTypeArguments[1], $"{name}:NAME"),
                null or string or ValueType or IEnumerable => [(name, TextOf(name, value))],
                _ => Of(property.PropertyType, name),
            };
            foreach (var setting in settings)
            {
                yield return setting;
            }
        }
    }

    private static string NameOf(PropertyInfo property, bool isLower) =>
        property.CustomAttributes.FirstOrDefault(attribute => attribute.AttributeType.Name == "ConfigurationKeyNameAttribute") is { } key
            ? (string)key.ConstructorArguments[0].Value!
        : isLower ? char.ToLowerInvariant(property.Name[0]) + property.Name[1..]
        : property.Name;

    /// <returns><see langword="null"/> if the default is empty. Only the document can then say what that means.</returns>
    private static string? TextOf(string name, object? value) =>
        value switch
        {
            bool isOn => isOn ? "true" : "false",
            string { Length: > 0 } text => $"`{text}`",
            long bytes and >= 1 << 20 when name.EndsWith("Bytes", StringComparison.Ordinal) => bytes % (1 << 30) == 0
                ? $"{bytes >> 30} GiB"
                : $"{bytes >> 20} MiB",
            IFormattable number => number.ToString(null, CultureInfo.InvariantCulture),
            _ => null,
        };

    /// <summary>Loads a program with its own versions of all packages.</summary>
    private sealed class ProgramContext(string program) : AssemblyLoadContext
    {
        private readonly AssemblyDependencyResolver _dependencies = new(program);

        /// <summary>The assemblies of this repository's projects.</summary>
        public IEnumerable<Assembly> OwnAssemblies() =>
            Directory
                .EnumerateFiles(Path.GetDirectoryName(program)!, "*.dll")
                .Where(file =>
                    Repository.Projects.Select(Path.GetFileNameWithoutExtension).Contains(Path.GetFileNameWithoutExtension(file))
                )
                .Select(LoadFromAssemblyPath);

        protected override Assembly? Load(AssemblyName assemblyName) =>
            _dependencies.ResolveAssemblyToPath(assemblyName) is { } path ? LoadFromAssemblyPath(path) : null;
    }
}
