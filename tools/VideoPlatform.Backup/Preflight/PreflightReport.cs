namespace VideoPlatform.Backup.Preflight;

/// <summary>Runs checks, and prints a line for each.</summary>
internal sealed class PreflightReport(TextWriter output, CancellationToken ct)
{
    private static readonly TimeSpan _timeout = TimeSpan.FromMinutes(2);

    public int Failures { get; private set; }

    public int Warnings { get; private set; }

    /// <summary>Fails the current check with <paramref name="finding"/>, unless the condition holds.</summary>
    public static void Expect(bool holds, string finding)
    {
        if (!holds)
        {
            throw new CommandException(finding);
        }
    }

    /// <summary>Checks something without which the platform does not work.</summary>
    public Task<bool> RequireAsync(string what, string advice, Func<CancellationToken, Task> check) =>
        RequireAsync(what, _ => advice, check);

    public async Task<bool> RequireAsync(string what, Func<Exception, string> advise, Func<CancellationToken, Task> check)
    {
        var passed = await RunAsync("FAILED", what, advise, check);
        Failures += passed ? 0 : 1;
        return passed;
    }

    public async Task RecommendAsync(string what, string advice, Func<CancellationToken, Task> check) =>
        Warnings += await RunAsync("warning", what, _ => advice, check) ? 0 : 1;

    /// <summary>Prints something that the platform adapts to.</summary>
    public void Note(bool applies, string text)
    {
        if (applies)
        {
            Print("note", text);
        }
    }

    private async Task<bool> RunAsync(string verdict, string what, Func<Exception, string> advise, Func<CancellationToken, Task> check)
    {
        using var within = ct.Within(_timeout);
        try
        {
            await check(within.Token);
            Print("ok", what);
            return true;
        }
        catch (Exception exception) when (!ct.IsCancellationRequested)
        {
            var cause = exception is Amazon.Runtime.AmazonServiceException ? exception : exception.GetBaseException();
            Print(verdict, $"{what}: {(exception is OperationCanceledException ? "timeout" : cause.Message.ReplaceLineEndings(" "))}");
            Print("", advise(cause));
            return false;
        }
    }

    private void Print(string verdict, string text) => output.WriteLine($"  {verdict, -8} {text}");
}
