using Aspire.Hosting;
using VideoPlatform.AppHost.State;

namespace AppHost.Tests.Releases;

/// <summary>Migrates the files of a state folder of 3dc216e, without starting its servers.</summary>
public sealed class FormatOneStateTests : IDisposable
{
    private const string Password = "secrets/postgres-password";
    private const string AccountSecret = "secrets/account-secret";
    private const string Port = "data/minio/mon.port";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("format one-");

    public FormatOneStateTests()
    {
        Write("secrets.json", """{ "Parameters:postgres-password": "a\u002B{b}", "Parameters:account-secret": "old" }""");
        Write("data/minio/mon.done", "17130");
    }

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void The_secrets_and_the_monitor_s_port_get_their_own_files()
    {
        Migrate();

        AssertMigrated();
        Assert.Equal((UnixFileMode)0b111_000_000, File.GetUnixFileMode(PathOf("secrets")));
        Assert.Equal((UnixFileMode)0b110_000_000, File.GetUnixFileMode(PathOf(Password)));
        Assert.Equal((UnixFileMode)0b110_100_100, File.GetUnixFileMode(PathOf(Port)));
    }

    [Fact]
    public void Secrets_of_a_start_that_hung_are_set_aside()
    {
        WriteLaterFiles(port: 7612);

        Migrate();

        AssertMigrated();
        Assert.Equal("later", Read($"{Password}.replaced"));
    }

    [Theory]
    [InlineData("17130", 17130)] // migrated by hand, and the secrets were changed afterwards
    [InlineData("", 7612)] // the data was deleted, and 09ba5978 has created new stores
    public void Secrets_that_are_in_use_stay(string mark, int port)
    {
        Write("data/minio/mon.done", mark);
        WriteLaterFiles(port);

        Migrate();

        Assert.Equal(("later", "later", $"{port}\n"), (Read(Password), Read(AccountSecret), Read(Port)));
    }

    [Fact]
    public void A_run_with_containers_keeps_the_secrets_of_its_volumes()
    {
        Write(Password, "later");

        FormatOneState.Migrate(_folder.FullName, usesContainers: true);

        Assert.Equal(("later", "old"), (Read(Password), Read(AccountSecret)));
        Migrate();
        AssertMigrated();
    }

    [Theory]
    [InlineData($"{Password}.replaced")]
    [InlineData($"{Password}.new")]
    [InlineData($"{AccountSecret}.replaced")]
    [InlineData($"{AccountSecret}.new")]
    [InlineData($"{Port}.new")]
    [InlineData("secrets.json.migrated")]
    public void A_migration_that_ended_at_any_file_is_finished_by_the_next(string file)
    {
        WriteLaterFiles(port: 7612);
        Directory.CreateDirectory(PathOf(file)); // makes this step fail
        Assert.Throws<DistributedApplicationException>(Migrate);
        Directory.Delete(PathOf(file));
        Write(file, "what a killed process has left");

        Migrate();

        AssertMigrated();
    }

    [Theory]
    [InlineData("lock")]
    [InlineData("supervisor.lock")]
    public void The_folder_of_a_running_platform_is_not_changed(string name)
    {
        using FileStream held = new(PathOf(name), FileMode.Create, FileAccess.Write, FileShare.None);

        var refusal = Assert.Throws<DistributedApplicationException>(Migrate);

        Assert.StartsWith($"Another platform is using {_folder.FullName}", refusal.Message, StringComparison.Ordinal);
        Assert.False(Path.Exists(PathOf("secrets")) || Path.Exists(PathOf(Port)));
    }

    [Fact]
    public void A_damaged_file_is_named_without_its_secrets()
    {
        Write("secrets.json", """{ "Parameters:account-secret": "confidential""");

        var refusal = Assert.Throws<DistributedApplicationException>(Migrate);

        Assert.StartsWith(PathOf("secrets.json"), refusal.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("confidential", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_secret_that_is_deleted_after_the_migration_does_not_come_back()
    {
        Migrate();
        File.Delete(PathOf(AccountSecret));

        Migrate();

        Assert.False(File.Exists(PathOf(AccountSecret)));
    }

    private void Migrate() => FormatOneState.Migrate(_folder.FullName);

    private void AssertMigrated()
    {
        Assert.Equal(("a+{b}", "old", "17130"), (Read(Password), Read(AccountSecret), Read(Port)));
        Assert.False(File.Exists(PathOf("secrets.json")));
    }

    private void WriteLaterFiles(int port)
    {
        Write(Password, "later");
        Write(AccountSecret, "later");
        Write(Port, $"{port}\n");
    }

    private string PathOf(string file) => Path.Combine(_folder.FullName, file);

    private string Read(string file) => File.ReadAllText(PathOf(file));

    private void Write(string file, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(PathOf(file))!);
        File.WriteAllText(PathOf(file), text);
    }
}
