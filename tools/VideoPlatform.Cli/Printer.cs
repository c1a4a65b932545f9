using System.Text.Encodings.Web;
using Spectre.Console;

namespace VideoPlatform.Cli;

/// <summary>Writes results to standard output, and errors and progress to standard error.</summary>
internal sealed class Printer(bool isJson)
{
    /// <summary>This encoder escapes everything but printable ASCII.</summary>
    private static readonly JsonSerializerOptions _json = new(WireJson.SnakeCase)
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.Default,
    };

    public static IAnsiConsole Screen => field ??= AnsiConsole.Create(new() { Out = new AnsiConsoleOutput(Console.Error) });

    /// <summary>Replaces what a terminal would obey: control characters, line separators and overrides of the text's direction.</summary>
    public static string Clean(object? text) =>
        string.Concat(
            $"{text}".Select(each =>
                char.IsControl(each) || each is (>= '\u2028' and <= '\u202e') or (>= '\u2066' and <= '\u2069') ? ' ' : each
            )
        );

    public static void Warn(string text) => Console.Error.WriteLine(Clean(text));

    public void Line(string text)
    {
        if (!isJson)
        {
            Console.WriteLine(Clean(text));
        }
    }

    /// <summary>Prints the value as JSON, or else the lines.</summary>
    public void Result(object value, params IEnumerable<string> lines)
    {
        foreach (var line in isJson ? [JsonSerializer.Serialize(value, _json)] : lines.Select(Clean))
        {
            Console.WriteLine(line);
        }
    }

    public void Fields(object value, params (string Name, object? Value)[] fields) =>
        Result(value, fields.Where(each => each.Value is not (null or "")).Select(each => $"{each.Name, -12} {each.Value}"));

    /// <summary>Never wraps a row, so that an id can be copied and grep finds whole entries.</summary>
    public void Table<T>(IReadOnlyList<T> items, string[] heads, Func<T, object?[]> cells)
    {
        string[][] rows = [heads, .. items.Select(item => cells(item).Select(Clean).ToArray())];
        var widths = heads.Select((_, column) => rows.Max(row => row[column].Length)).ToArray();
        Result(items, rows.Select(row => string.Join("  ", row.Zip(widths, (cell, width) => cell.PadRight(width))).TrimEnd()));
    }

    public ExitStatus Fail(Exception failure)
    {
        var error = failure switch
        {
            OperationCanceledException => "Interrupted.",
            HttpRequestException => $"The platform is unavailable: {failure.Message}",
            JsonException => "The response is not that of a VideoPlatform. Check the address.",
            VideoPlatformException { Code: "unauthorized" } => "The API key was refused. Run 'vp login', or check VIDEOPLATFORM_API_KEY.",
            _ => failure.Message,
        };
        Warn(isJson ? JsonSerializer.Serialize(new { error, code = (failure as VideoPlatformException)?.Code }) : $"vp: {error}");
        return ExitException.StatusOf(failure) ?? ExitStatus.Failed;
    }

    /// <summary>Shows a bar on a terminal while the work runs.</summary>
    public Task<T> WithProgressAsync<T>(string label, Func<IProgress<TransferProgress>?, Task<T>> work) =>
        isJson || Console.IsErrorRedirected
            ? work(null)
            : Screen
                .Progress()
                .AutoClear(true)
                .Columns(new TaskDescriptionColumn(), new ProgressBarColumn(), new PercentageColumn(), new RemainingTimeColumn())
                .StartAsync(bars => work(new Bar(bars.AddTask(Markup.Escape(Clean(label))).IsIndeterminate())));

    private sealed class Bar(ProgressTask task) : IProgress<TransferProgress>
    {
        public void Report(TransferProgress value) =>
            (task.IsIndeterminate, task.MaxValue, task.Value) = (false, value.TotalBytes, value.Bytes);
    }
}
