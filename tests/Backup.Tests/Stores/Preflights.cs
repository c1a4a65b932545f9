namespace Backup.Tests.Stores;

internal static class Preflights
{
    /// <summary>Runs the command with one connection string, and checks its exit code and texts of its output.</summary>
    public static async Task<string> ExpectAsync(string name, string connectionString, int exitCode, params string[] texts)
    {
        var (code, output) = await TestPlatform.RunAsync([new($"ConnectionStrings:{name}", connectionString)], "preflight");
        Assert.True(code == exitCode && texts.All(text => output.Contains(text, StringComparison.Ordinal)), $"{code}\n{output}");
        return output;
    }
}
