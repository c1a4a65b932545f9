using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using AppHost.Tests.Releases;
using Microsoft.Extensions.Hosting;

/// <summary>Runs before a program's own code if <c>DOTNET_STARTUP_HOOKS</c> names this assembly.</summary>
[SuppressMessage("Design", "MA0047", Justification = "The runtime looks for this name, without a namespace.")]
internal sealed class StartupHook : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
{
    public static void Initialize()
    {
        if (Environment.GetEnvironmentVariable(ClientSurface.FileVariable) is { } file)
        {
            ClientSurface.Write(file);
        }

        DiagnosticListener.AllListeners.Subscribe(new StartupHook());
    }

    public void OnNext(DiagnosticListener value)
    {
        if (value.Name == "Microsoft.Extensions.Hosting")
        {
            value.Subscribe(this);
        }
    }

    public void OnNext(KeyValuePair<string, object?> value) => (value.Value as IHostBuilder)?.ConfigureServices(ServiceSurface.AddTo);

    public void OnCompleted() { }

    public void OnError(Exception error) { }
}
