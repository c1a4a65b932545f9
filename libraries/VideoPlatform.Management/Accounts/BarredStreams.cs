using Lifecycle.Contracts.Live;
using Lifecycle.Store.Live;

namespace VideoPlatform.Management.Accounts;

/// <summary>
/// Ends the streams of accounts that were suspended, closed or made viewers. Runs after such a change, and periodically: the process can
/// die in between, and a request for a stream can be in flight.
/// </summary>
public sealed class BarredStreams(LifecycleDatabase database, StreamUpdates streams)
{
    private const long MaxStreams = 100;

    public async Task PassAsync(CancellationToken ct)
    {
        var barred = await database.Source.ListAsync(
            """
            select s.id, s.owner_id from streams s join users u on u.id = s.owner_id
            where s.status not in ('COMPLETE', 'FAILED') and (u.disabled_at is not null or u.role = 'viewer') limit $1
            """,
            [MaxStreams],
            row => (Id: row.GetString(0), OwnerId: row.GetGuid(1)),
            ct
        );
        foreach (var (id, ownerId) in barred)
        {
            await streams.UpdateAsync(id, StreamStatus.Failed, "The account may no longer broadcast.", owner => owner == ownerId, ct);
        }
    }
}
