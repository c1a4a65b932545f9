using System.Security.Cryptography;

namespace Lifecycle.Store.Live;

/// <summary>Starts a channel's broadcasts. Each is an ordinary stream with the channel's settings as its metadata.</summary>
public sealed class ChannelBroadcasts(
    LifecycleDatabase database,
    StreamStore streams,
    StreamUpdates updates,
    IOptions<StreamOptions> options
)
{
    /// <param name="mayWait">Whether a new broadcast can begin without a slot.</param>
    /// <returns>The running broadcast or a new one, or <see langword="null"/> if the key was replaced or none can start.</returns>
    public async Task<string?> JoinOrBeginAsync(string channelId, Guid? keySalt, bool mayWait, CancellationToken ct)
    {
        string? refusal;
        await using (var transaction = await database.BeginAsync(ct))
        {
            if (await ChannelStore.LockAsync(transaction, channelId, ct) is not { } channel || channel.KeySalt != keySalt)
            {
                return null;
            }

            if (await ChannelStore.RunningAsync(transaction, channelId, ct) is { } running)
            {
                return running;
            }

            // Without a time zone, only the day's later broadcasts need the time to tell them apart.
            var when = await transaction.Connection.ScalarAsync<string>(
                """
                select coalesce(to_char(now() at time zone $1::text, 'YYYY-MM-DD HH24:MI'), to_char(now() at time zone 'UTC', case
                    when exists (select from streams where channel_id = $2 and accepted_at >= date_trunc('day', now(), 'UTC')
                        and live_at is not null and title not like '% (rehearsal)')
                    then 'YYYY-MM-DD HH24:MI "UTC"' else 'YYYY-MM-DD' end))
                """,
                [channel.Settings.TimeZone, channelId],
                ct
            );
            var request = RequestOf(channel, await transaction.NowAsync(ct), when!);
            refusal = await BeginAsync(transaction, request, channel.OwnerId, mayWait, ct);
            if (refusal is null)
            {
                await transaction.Connection.ExecuteAsync("update channels set refusal = null where id = $1", [channelId], ct);
                await transaction.CommitAsync(ct);
                return request.StreamId;
            }
        }

        await database.Source.ExecuteAsync("update channels set refusal = $2 where id = $1", [channelId, refusal], ct);
        return null;
    }

    /// <summary>Ends broadcasts whose encoder left before anything was shown. The workflow would keep their slots for 15 minutes.</summary>
    public async Task EndAbandonedAsync(CancellationToken ct)
    {
        const string Abandoned = $"""
            select s.id from streams s join live_sessions l on l.stream_id = s.id
            where s.channel_id is not null and s.status = 'PROVISIONING' and l.publishers = 0 and not {PushSql.HaveMedia}
                and greatest(l.input_at, l.published_at, s.accepted_at) < now() - interval '2 minutes' limit 100
            """;
        foreach (var id in await database.Source.ListAsync(Abandoned, [], row => row.GetString(0), ct))
        {
            await updates.UpdateAsync(id, StreamStatus.Failed, "The encoder left before anything could be shown.", _ => true, ct);
        }
    }

    /// <summary>
    /// Reserves the slots together with the stream. An encoder retries every few seconds, and a failed stream for each attempt would soon
    /// use up the owner's hourly limit.
    /// </summary>
    /// <returns>Why the transaction must be rolled back, if so.</returns>
    private async Task<string?> BeginAsync(
        LifecycleTransaction transaction,
        StreamRequest request,
        Guid ownerId,
        bool mayWait,
        CancellationToken ct
    )
    {
        const string MayBroadcast = "select disabled_at is null and role <> 'viewer' from users where id = $1";
        if (!await transaction.Connection.ScalarAsync<bool>(MayBroadcast, [ownerId], ct))
        {
            return "The account may no longer broadcast.";
        }

        return (await streams.InsertAsync(transaction, request, ownerId, null, ct)).Outcome switch
        {
            Acceptance.Accepted => await LiveSlots.AdmitAsync(transaction, request.StreamId, mayWait, options.Value, ct),
            Acceptance.NoStorage => "The account's storage quota is used up. Delete some videos.",
            _ => "The account has too many open streams, or has started too many within an hour.",
        };
    }

    private StreamRequest RequestOf(LiveChannel channel, DateTime now, string when)
    {
        var (id, settings) = ($"live-{RandomNumberGenerator.GetHexString(16, lowercase: true)}", channel.Settings);
        var url = $"{options.Value.IngestUrl.TrimEnd('/')}/{id}";
        Dictionary<string, string> metadata = new()
        {
            ["channel"] = channel.Id,
            ["visibility"] = (settings.Rehearsal ? Visibility.Private : settings.Visibility).Name(),
            ["latency"] = settings.Latency,
            ["slots"] = $"{settings.Slots}",
            ["passthrough"] = settings.Passthrough ? "true" : "false",
        };
        var title = $"{settings.Title}, {when}{(settings.Rehearsal ? " (rehearsal)" : "")}";
        return new(id, title, new(now), [new(url.Split(':')[0], url, null)], metadata, []) { Channel = channel };
    }
}
