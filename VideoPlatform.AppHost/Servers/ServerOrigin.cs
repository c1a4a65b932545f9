using VideoPlatform.AppHost.State;

namespace VideoPlatform.AppHost.Servers;

/// <summary>
/// Chooses between the pinned servers and the distribution's. A state folder keeps the stores that wrote it, because neither kind reads the
/// other's data.
/// </summary>
internal static class ServerOrigin
{
    /// <summary>Exists in a state folder whose stores are the pinned ones. It is written before any of them starts.</summary>
    private const string PinnedMark = "pinned-servers";

    private static readonly string[] _storeData = ["postgres/pgdata", "messaging/mnesia", "minio/osd", "minio/objects"];

    extension(IDistributedApplicationBuilder app)
    {
        public string Repository => Path.GetFullPath("..", app.AppHostDirectory);

        /// <summary>Whether stores have run as processes with this state folder.</summary>
        public bool HasStoreData => _storeData.Any(data => Directory.Exists(StateFolder.DataOf(app, data)));

        public bool HasPinnedStores => app.HasStoreData ? File.Exists(StateFolder.DataOf(app, PinnedMark)) : app.PrefersPinned;

        public bool PrefersPinned =>
            app.Configuration[PinnedPrograms.Setting] is not PinnedPrograms.Distribution && app.PinnedPrefix is not null;

        public string? PinnedPrefix => PinnedPrograms.PrefixOf(app.Repository, PinnedPrograms.Platform);

        /// <summary>Records the choice. The caller holds the state folder's lock.</summary>
        public void KeepServerOrigin()
        {
            var mark = StateFolder.DataOf(app, PinnedMark);
            Directory.CreateDirectory(Path.GetDirectoryName(mark)!);
            if (!app.HasPinnedStores)
            {
                File.Delete(mark);
                return;
            }

            if (app.PinnedPrefix is null)
            {
                throw new DistributedApplicationException(
                    $"The pinned servers wrote {StateFolder.Of(app)}, but are missing. With micromamba on PATH, run: scripts/setup"
                );
            }

            using FileStream file = new(mark, FileMode.OpenOrCreate);
            file.Flush(flushToDisk: true);
        }
    }
}
