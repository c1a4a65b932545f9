using VideoPlatform.Backup;
using VideoPlatform.Backup.Backups;

namespace Backup.Tests;

public sealed class PostgresInstallationTests : IDisposable
{
    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("postgres programs-");

    public void Dispose() => _root.Delete(recursive: true);

    [Theory]
    [InlineData(15, "debian")]
    [InlineData(17, "beta")]
    [InlineData(18, "conda")]
    [InlineData(16, "conda")]
    public async Task The_server_s_version_is_chosen_or_else_the_newest(int server, string expected)
    {
        string[] folders =
        [
            await InstallAsync("unusable", "18.1", mode: "600"),
            await InstallAsync("debian", "15.14 (Debian 15.14-0+deb12u1)"),
            await InstallAsync("conda", "18.1"),
            await InstallAsync("beta", "17beta2"),
        ];

        var found = await PostgresInstallations.FindAsync("pg_dump", server, folders, Ct);

        Assert.Equal(Path.Combine(_root.FullName, expected, "pg_dump"), found);
    }

    [Fact]
    public async Task A_missing_program_is_named_with_the_version_to_install()
    {
        var failure = await Assert.ThrowsAsync<CommandException>(() =>
            PostgresInstallations.FindAsync("pg_dump", 18, [_root.FullName], Ct)
        );

        Assert.StartsWith("pg_dump was not found. Install the client of Postgres 18", failure.Message, StringComparison.Ordinal);
    }

    private async Task<string> InstallAsync(string name, string version, string mode = "700")
    {
        var folder = _root.CreateSubdirectory(name).FullName;
        await File.WriteAllTextAsync(Path.Combine(folder, "script"), $"#!/bin/sh\necho 'pg_dump (PostgreSQL) {version}'\n", Ct);
        // A file that this process writes can be open in another test's child for a moment, and then cannot be run.
        await Scripts.RunAsync(folder, "install", ["-m", mode, "script", "pg_dump"]);
        return folder;
    }
}
