using VideoPlatform.Backup.Places;

namespace Backup.Tests;

public sealed class FolderPlaceTests
{
    [Theory]
    [InlineData("")]
    [InlineData("new")]
    public async Task Only_the_owner_can_enter_any_folder_that_a_backup_creates(string below)
    {
        var mount = Directory.CreateTempSubdirectory("backup-place-");
        FolderPlace place = new(Path.Combine(mount.FullName, below));

        await place.WriteAsync("objects/videos/id/1/segment", Stream.Null, 0, Ct);

        var modes = mount.GetDirectories("*", SearchOption.AllDirectories).Select(folder => folder.UnixFileMode).ToHashSet();
        mount.Delete(recursive: true);
        Assert.Equal((UnixFileMode)0b111_000_000, Assert.Single(modes));
    }
}
