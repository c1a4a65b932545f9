using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace EndToEnd.Tests.Tus;

/// <summary>The script's arguments; see upload.mjs.</summary>
internal sealed record TusUpload(
    string Endpoint,
    string ApiKey,
    string File,
    string Storage,
    int ChunkSize,
    int Parallel = 1,
    int? PauseAfter = null,
    bool DataDuringCreation = false,
    bool Streamed = false
);

/// <summary>Runs one upload with tus-js-client in Node.</summary>
internal sealed class TusClient : IDisposable
{
    private static readonly JsonSerializerOptions _json = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    };

    private readonly Process _node;
    private readonly Task<string> _errors;

    private TusClient(Process node) => (_node, _errors) = (node, node.StandardError.ReadToEndAsync(Ct));

    private static string Folder => Repository.PathOf("tests/EndToEnd.Tests/Tus");

    public static async Task<TusClient> StartAsync(TusUpload upload)
    {
        await NodePackages.InstallAsync(Folder);
        return new(
            Process.Start(
                new ProcessStartInfo("node", ["upload.mjs", JsonSerializer.Serialize(upload, _json)])
                {
                    WorkingDirectory = Folder,
                    RedirectStandardOutput = true,
                    RedirectStandardError = true,
                }
            )!
        );
    }

    /// <returns>The next line of the output, or <see langword="null"/> at its end.</returns>
    public async Task<JsonElement?> NextAsync() =>
        await _node.StandardOutput.ReadLineAsync(Ct) is { } line ? JsonElement.Parse(line) : null;

    /// <summary>Reads all lines up to the last, which must be "done".</summary>
    public async Task<List<JsonElement>> FinishAsync()
    {
        List<JsonElement> lines = [];
        while (await NextAsync() is { } line)
        {
            lines.Add(line);
        }

        await ExitAsync(lines);
        return lines;
    }

    public async Task ExitAsync(List<JsonElement> lines)
    {
        await _node.WaitForExitAsync(Ct);
        Assert.True(_node.ExitCode == 0, $"{await _errors}\n{string.Join('\n', lines)}");
        Assert.Equal("done", lines[^1].GetProperty("event").GetString());
    }

    public void Dispose()
    {
        if (!_node.HasExited)
        {
            _node.Kill();
        }

        _node.Dispose();
    }
}
