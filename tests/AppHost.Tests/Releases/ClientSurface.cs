using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using static AppHost.Tests.Releases.Surface;

namespace AppHost.Tests.Releases;

/// <summary>Describes the commands of <c>vp</c> and the .NET client that comes with it, from within the process of <c>vp</c>.</summary>
internal static class ClientSurface
{
    public const string Project = "VideoPlatform.Cli";
    public const string FileVariable = "CLIENT_SURFACE_FILE";

    private const BindingFlags Declared = BindingFlags.Public | BindingFlags.Instance | BindingFlags.Static | BindingFlags.DeclaredOnly;

    public static async Task<IReadOnlyList<Promise>> OfAsync(Checkout version)
    {
        var file = Path.GetTempFileName();
        try
        {
            await using ProductProcess process = new(
                Path.Combine(Path.GetDirectoryName(version.ProgramOf(Project))!, "vp.dll"),
                [],
                ("DOTNET_STARTUP_HOOKS", typeof(ClientSurface).Assembly.Location),
                (FileVariable, file)
            );
            await process.ExitedAsync().WaitAsync(TimeSpan.FromMinutes(2), Ct);
            Assert.True(process.ExitCode == 0, process.Output);
            var variables = Find(@"Variable\(""(?<it>\w+)""", version.SourcesOf(Project));
            return [.. Parse(await File.ReadAllLinesAsync(file, Ct)), .. variables.Select(name => new Promise("variables vp", name))];
        }
        finally
        {
            File.Delete(file);
        }
    }

    /// <summary>Is called by <see cref="StartupHook"/>, and ends the process.</summary>
    public static void Write(string file)
    {
        CultureInfo.CurrentUICulture = CultureInfo.InvariantCulture;
        var members =
            from type in Assembly.Load("VideoPlatform.Client").GetExportedTypes()
            from item in MembersOf(type)
            select new Promise($"client {type.FullName}", item);
        File.WriteAllLines(file, [.. Format([.. members, .. CommandsOf(Assembly.Load("vp").EntryPoint!, [])])]);
        Environment.Exit(0);
    }

    /// <summary>Reads the help, which the parser makes from its definitions. Arguments count by position; <c>?</c> is optional.</summary>
    private static IEnumerable<Promise> CommandsOf(MethodInfo main, string[] command)
    {
        using StringWriter output = new();
        Console.SetOut(output);
        main.Invoke(null, [(string[])[.. command, "--help"]]);
        IEnumerable<string> Rows(string heading) => Find($@"^{heading}:\n(  (?<it>\S+( \S+)*).*\n)+", $"{output}");

        var arguments = Find(@"(?<it>\[?<[^>]+>(\.\.\.)?)", Rows("Usage")).Index().ToList();
        string[] items =
        [
            .. arguments.Select(each => $"argument{each.Index + 1}"),
            .. arguments.Where(each => each.Item[0] == '[').Select(each => $"argument{each.Index + 1}?"),
            .. arguments.Where(each => each.Item[^1] == '.').Select(each => $"argument{each.Index + 1}..."),
            .. from option in Rows("Options")
            from name in Find(@"(^| )(?<it>-[\w-]+)", option)
            from value in Find(@"[<|](?<it>\w+)(?=\|)|\|(?<it>\w+)>", option).Select(value => $"={value}").Append("")
            select name + value,
        ];
        return
        [
            .. items.Select(item => new Promise(string.Join(' ', ["command", "vp", .. command]), item)),
            .. Find(@"^(?<it>[\w-]+)(, (?<it>[\w-]+))*", Rows("Commands")).SelectMany(name => CommandsOf(main, [.. command, name])),
        ];
    }

    /// <summary>Compiled programs need each signature. Sources also need each parameter's name, and its default in one overload.</summary>
    private static IEnumerable<string> MembersOf(Type type) =>
        [
            $":{NameOf(type.BaseType ?? typeof(object))}",
            .. type.GetInterfaces().Where(_ => !type.IsEnum).Select(each => $":{NameOf(each)}"),
            .. from field in type.GetFields(Declared)
            where !field.IsSpecialName
            select $"{field.Name}:{NameOf(field.FieldType)}{(type.IsEnum ? $"={field.GetRawConstantValue()}" : "")}",
            .. from property in type.GetProperties(Declared)
            from accessor in property.GetAccessors()
            select $"{property.Name}:{NameOf(property.PropertyType)}.{KindOf(accessor)}",
            .. from method in type.GetMembers(Declared).OfType<MethodBase>()
            where method is ConstructorInfo or { Name: "Deconstruct" } || !(method.IsSpecialName || IsOfRecord(method))
            from item in SignatureOf(method)
            select item,
        ];

    private static bool IsOfRecord(MethodBase method) => method.IsDefined(typeof(CompilerGeneratedAttribute));

    private static string KindOf(MethodInfo accessor) =>
        accessor.ReturnParameter.GetRequiredCustomModifiers().Contains(typeof(IsExternalInit)) ? "init" : accessor.Name[..3];

    private static IEnumerable<string> SignatureOf(MethodBase method)
    {
        var parameters = method.GetParameters();
        var result = method is MethodInfo { ReturnType: var returned } ? $":{NameOf(returned)}" : "";
        var named = parameters.Where(_ => method.Name != "Deconstruct").ToList();
        return
        [
            $"{method.Name}({string.Join(',', parameters.Select(each => NameOf(each.ParameterType)))}){result}",
            .. named.Select(each => $"{method.Name}.{each.Name}"),
            .. named.Where(each => each.IsOptional).Select(each => $"{method.Name}.{each.Name}?"),
        ];
    }

    private static string NameOf(Type type) =>
        type.IsByRef ? $"{NameOf(type.GetElementType()!)}&"
        : type.IsGenericType ? $"{type.Name.Split('`')[0]}<{string.Join(',', type.GenericTypeArguments.Select(NameOf))}>"
        : type.Name;
}
