using System.Collections;
using System.Reflection;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Components.Endpoints;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.StaticAssets;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace AppHost.Tests.Releases;

/// <summary>
/// Writes the routes, JSON fields and settings of the service in whose process it runs, and ends it. Uses only the framework.
/// </summary>
internal sealed class ServiceSurface : IStartupFilter
{
    public const string FileVariable = "SURFACE_FILE";
    public const string ProjectsVariable = "SURFACE_PROJECTS";

    private static readonly Assembly _program = Assembly.GetEntryAssembly()!;
    private static readonly string _service = _program.GetName().Name!;

    /// <summary>Also removes background work, listeners, and the validation of settings, which are not given.</summary>
    public static void AddTo(IServiceCollection services)
    {
        foreach (var each in services.ToList())
        {
            var isWork = each.ServiceType == typeof(IHostedService) && each.ImplementationType?.Name != "GenericWebHostService";
            var isListener = each.ServiceType == typeof(IConfigureOptions<KestrelServerOptions>) && each.ImplementationType is null;
            var isValidation = each.ServiceType.Name is "IStartupValidator" or nameof(IAsyncStartupValidator) or "IValidateOptions`1";
            if (isWork || isListener || isValidation)
            {
                services.Remove(each);
            }
        }

        services.AddSingleton<IStartupFilter>(new ServiceSurface());
    }

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
        app =>
        {
            next(app);
            var routes = Routes(app.ApplicationServices.GetRequiredService<EndpointDataSource>());
            File.WriteAllLines(
                Environment.GetEnvironmentVariable(FileVariable)!,
                [.. Surface.Format([.. routes, .. Fields(), .. Settings()])]
            );
            Environment.Exit(0);
        };

    /// <summary>Parameters lose their names, which clients do not see. Static files have a hash in theirs, and are left out.</summary>
    private static IEnumerable<Promise> Routes(EndpointDataSource source) =>
        from endpoint in source.Endpoints.OfType<RouteEndpoint>()
        where endpoint.Metadata.GetMetadata<StaticAssetDescriptor>() is null
        let path = Surface.Pattern(@"\{[^/]*\}").Replace(endpoint.RoutePattern.RawText!.Trim('/'), "{}")
        where !path.StartsWith("_framework/dotnet-browser-tools/", StringComparison.Ordinal) // this runtime's, for hot reload
        from method in MethodsOf(endpoint.Metadata)
        select new Promise($"route {_service} /{path}", method);

    /// <summary>This runtime gives every page HEAD. A release that was built for .NET 10 did not have that.</summary>
    private static IEnumerable<string> MethodsOf(EndpointMetadataCollection endpoint) =>
        endpoint.GetMetadata<HttpMethodMetadata>()?.HttpMethods is not { Count: > 0 } methods ? ["any"]
        : endpoint.GetMetadata<ComponentTypeMetadata>() is not null && AppContext.TargetFrameworkName == ".NETCoreApp,Version=v10.0"
            ? methods.Except([HttpMethods.Head])
        : methods;

    /// <summary>The program, and the library that has routes of Upload.Api.</summary>
    private static IEnumerable<Assembly> OwnAssemblies() =>
        _program.GetReferencedAssemblies().Where(name => name.Name == "VideoPlatform.Management").Select(Assembly.Load).Append(_program);

    /// <summary>Not those of the media engine, which describe ffprobe's output.</summary>
    private static IEnumerable<Promise> Fields() =>
        from type in OwnAssemblies().SelectMany(assembly => assembly.GetTypes())
        where type.IsSubclassOf(typeof(JsonSerializerContext)) && !type.FullName!.Contains(".Media.", StringComparison.Ordinal)
        let context = type.GetProperty("Default")!.GetValue(null)
        from json in type.GetProperties().Select(property => property.GetValue(context)).OfType<JsonTypeInfo>()
        from field in json.Properties
        where field.Get is not null || field.Set is not null
        select new Promise($"json {_service} {json.Type.Name}", field.Name);

    private static IEnumerable<Promise> Settings() =>
        from project in Environment.GetEnvironmentVariable(ProjectsVariable)!.Split(' ')
        where File.Exists(Path.Combine(AppContext.BaseDirectory, $"{project}.dll"))
        from type in Assembly.Load(project).GetTypes()
        where type.GetField("Section") is { IsLiteral: true }
        from name in SettingsOf(type, (string)type.GetField("Section")!.GetRawConstantValue()!)
        select CommandSurface.Setting(name);

    private static IEnumerable<string> SettingsOf(Type options, string section) =>
        from property in options.GetProperties(BindingFlags.Public | BindingFlags.Instance)
        let type = property.PropertyType
        where property.SetMethod is { IsPublic: true } || type.Name is "List`1" or "IList`1"
        let name = $"{section}:{property.GetCustomAttribute<ConfigurationKeyNameAttribute>()?.Name ?? property.Name}"
        from setting in type.GenericTypeArguments is [_, var value] ? SettingsOf(value, $"{name}:NAME").Append(name)
        : type.IsValueType || type == typeof(Uri) || type.IsAssignableTo(typeof(IEnumerable)) ? [name]
        : SettingsOf(type, name)
        select setting;
}
