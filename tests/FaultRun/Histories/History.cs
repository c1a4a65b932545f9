using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace FaultRun.Histories;

/// <summary>Writes entries to a file as they happen, one JSON object a line.</summary>
public sealed class History(string path) : IDisposable
{
    private static readonly JsonSerializerOptions _json = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter() },
    };

    private readonly StreamWriter _file = new(path) { AutoFlush = true };
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly List<Entry> _entries = [];
    private readonly Lock _gate = new();

    public double Now => Math.Round(_clock.Elapsed.TotalSeconds, 3);

    public static IReadOnlyList<Entry> Read(string path) =>
        [.. File.ReadLines(path).Select(line => JsonSerializer.Deserialize<Entry>(line, _json)!)];

    public IReadOnlyList<Entry> Snapshot()
    {
        lock (_gate)
        {
            return [.. _entries];
        }
    }

    public void Add(Entry entry)
    {
        lock (_gate)
        {
            _entries.Add(entry with { At = Now });
            _file.WriteLine(JsonSerializer.Serialize(_entries[^1], _json));
        }
    }

    /// <summary>Records a failure of the work instead of throwing it, so that the other actors continue.</summary>
    public async Task AttemptAsync(string actor, Func<Task> work)
    {
        try
        {
            await work();
        }
        catch (Exception exception)
        {
            Add(new GaveUp(actor, $"{exception.GetType().Name}: {exception.Message}"));
        }
    }

    public void Dispose() => _file.Dispose();
}
