using System.Text;
using Storage.Node.Log.Files;
using Storage.Node.Log.Frames;

namespace Storage.Node.Log;

/// <summary>
/// Lists corrupt records in a file beside the log. A start reads only headers, so without the list it would report these records as sound
/// to HEAD and consensus, and refuse the PUT that heals them. Listed records are verified first; the scrub finds those that a crash removed
/// from the list.
/// </summary>
internal sealed partial class CorruptMarks(ILogDisk disk, LogIndex index, Action<string, Entry> verify, ILogger logger)
{
    public const string FileName = "corrupt.marks";

    /// <summary>Maximum number of records in the list. The scrub finds the others.</summary>
    private const int MaxRecords = 10_000;

    private string _written = "";

    /// <summary>Verifies the listed records at start.</summary>
    public void Load()
    {
        _written = Encoding.UTF8.GetString(AtomicFile.Read(disk, FileName) ?? []);
        foreach (var line in _written.Split('\n', StringSplitOptions.RemoveEmptyEntries).Take(MaxRecords))
        {
            if (
                line.Split(' ') is [var name, _, _, var id]
                && Enum.TryParse<FrameKind>(name, out var kind)
                && index.Find(kind, id) is { } entry
                && line == LineOf(kind, id, entry)
            )
            {
                Verify(id, entry);
            }
        }
    }

    /// <summary>Writes the list if it has changed. A failure is only logged.</summary>
    public void Save()
    {
        var marks = string.Concat(
            index
                .All()
                .Where(record => record.Entry.IsCorrupt)
                .OrderBy(record => (record.Entry.Superblock.Number, record.Entry.Offset))
                .Take(MaxRecords)
                .Select(record => LineOf(record.Kind, record.Id, record.Entry) + "\n")
        );
        if (marks == _written)
        {
            return;
        }

        try
        {
            AtomicFile.Replace(disk, FileName, Encoding.UTF8.GetBytes(marks));
            _written = marks;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            Log.NotSaved(logger, exception.Message);
        }
    }

    private void Verify(string id, Entry entry)
    {
        try
        {
            verify(id, entry);
        }
        catch (Exception exception) when (exception is InvalidDataException or IOException)
        {
            entry.IsCorrupt = true;
            Log.StillCorrupt(logger, exception.Message);
        }
    }

    private static string LineOf(FrameKind kind, string id, Entry entry) => $"{kind} {entry.Superblock.Number} {entry.Offset} {id}";

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Still corrupt after the restart: {Reason}")]
        public static partial void StillCorrupt(ILogger logger, string reason);

        [LoggerMessage(
            LogLevel.Warning,
            "The list of corrupt records could not be saved; after a restart the scrub will find them again: {Reason}"
        )]
        public static partial void NotSaved(ILogger logger, string reason);
    }
}
