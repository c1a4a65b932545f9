using Lifecycle.Contracts.Media;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Limiting;

namespace Lifecycle.Store.Versions;

public enum EditOutcome
{
    /// <summary>The video is as requested, or a job is making it so.</summary>
    Accepted,
    UnknownVideo,
    UnknownVersion,
    NotReady,

    /// <summary>The video was uploaded to the chunk store, where its chunks cannot change.</summary>
    InChunkStore,

    /// <summary>An edit that takes precedence is unfinished.</summary>
    Busy,
    OutsideSource,

    /// <summary>A cut begins after the end of the file.</summary>
    CutOutsideSource,

    /// <summary>The served version is the optimised or repaired form of the requested one.</summary>
    Optimized,
    Archived,
}

/// <summary>A version that is served, kept or being made.</summary>
/// <param name="Seconds">Null until it is published, like <paramref name="SourceSeconds"/>, the length without a trim.</param>
/// <param name="PlayedUntil">Only of a replaced version.</param>
/// <param name="JobId">Only until it is published.</param>
public sealed record VersionDetails(
    int Version,
    string? FileName,
    SourceRange Range,
    double? Seconds,
    double? SourceSeconds,
    DateTimeOffset CreatedAt,
    DateTimeOffset? PlayedUntil,
    Guid? JobId,
    bool CorrectsAudio
);

/// <summary>Lists, starts and removes the versions of READY videos.</summary>
public sealed class VersionStore(LifecycleDatabase database)
{
    public const double MinTrimmedSeconds = 0.5;
    private const int Batch = 50;

    /// <summary>SQL: the length of the source of version <c>p</c>.</summary>
    private const string SourceSeconds = "coalesce(p.media ->> 'untrimmedSeconds', p.catalogue ->> 'durationSeconds')::float8";

    /// <returns>Newest first.</returns>
    public async Task<IReadOnlyList<VersionDetails>> ListAsync(Guid videoId, CancellationToken ct) =>
        await database.Source.ListAsync(
            $"""
            select a.*, coalesce(s.file_name, v.file_name) as file_name from videos v cross join lateral (
                select p.version, p.range_start as range, p.range_end, p.range_cuts,
                    (p.catalogue ->> 'durationSeconds')::float8 as seconds, {SourceSeconds} as source_seconds,
                    p.created_at, p.played_until, null::uuid as job_id, p.source_key, p.audio_correction
                from video_versions p where p.video_id = v.id and (p.version = v.version or p.played_until is not null)
                union all select j.version, j.range_start, j.range_end, j.range_cuts, null, null, j.created_at, null, j.id,
                    j.source_key, j.audio_correction
                from jobs j where j.video_id = v.id and {PendingEdits.IsPendingSql}) a
            left join video_sources s on s.video_id = v.id and s.source_key is not distinct from a.source_key
            where v.id = $1 order by a.version desc
            """,
            [videoId],
            row =>
                row.Map(rows => rows.GetRowParser<VersionDetails>(), nameof(VersionDetails.CorrectsAudio)) with
                {
                    CorrectsAudio = AudioCorrection.Parse(row.GetNullable<string>("audio_correction")) != AudioCorrection.None,
                },
            ct
        );

    /// <summary>Checks whether an account can upload a new file for a video.</summary>
    public async Task<EditOutcome> CanReplaceAsync(Guid videoId, Guid ownerId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var video = await transaction.LockVideoAsync(videoId, ct);
        return await CheckAsync(transaction, video?.OwnerId == ownerId ? video : null, changesContent: true, ct);
    }

    /// <param name="range">An end beyond the source stands for its end.</param>
    /// <param name="removesOlder">Whether replaced versions and older outputs are removed as soon as the trim is served.</param>
    /// <exception cref="StorageQuotaException">A trim is undone, and the account has no room.</exception>
    public Task<EditOutcome> TrimAsync(Guid videoId, SourceRange range, bool removesOlder, CancellationToken ct) =>
        ChangeRangeAsync(videoId, new(range.Start, range.End, range.Cuts), removesOlder, ct);

    /// <param name="change">Applies to the version that is being made, or else to the served one.</param>
    /// <exception cref="OlderServicesException">These are the first cuts, and services that would ignore them are running.</exception>
    public Task<EditOutcome> ChangeRangeAsync(Guid videoId, RangeChange change, bool removesOlder, CancellationToken ct) =>
        EditAsync(videoId, null, change, removesOlder, ct);

    /// <summary>Publishes the file, range and audio of a replaced version again, under a new number.</summary>
    /// <exception cref="StorageQuotaException">The account has no room.</exception>
    public Task<EditOutcome> RestoreAsync(Guid videoId, int version, CancellationToken ct) =>
        EditAsync(videoId, version, null, removesOlder: false, ct);

    /// <summary>Encodes what is served again, unless a version is being made anyway. An optimised one would reuse it.</summary>
    public async Task<EditOutcome> EncodeAgainAsync(Guid videoId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var video = await transaction.LockVideoAsync(videoId, ct);
        var outcome = await CheckAsync(transaction, video, changesContent: false, ct);
        if (
            outcome == EditOutcome.Accepted
            && await PendingEdits.FindAsync(transaction, videoId, ct) is not { IsOpen: true, Kind: > EditKind.Repair }
        )
        {
            var served = await FindAsync(transaction, video!, video!.Version, ct);
            await VersionJobs.StartAsync(transaction, video, EditKind.Encode, served!.Content, ct);
            await transaction.AuditAsync("video.encode", videoId, ct);
            await transaction.CommitAsync(ct);
        }

        return outcome;
    }

    /// <summary>Cancels an unpublished version, or removes a replaced one before its time.</summary>
    public async Task<EditOutcome> RemoveAsync(Guid videoId, int version, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var video = await transaction.LockVideoAsync(videoId, ct);
        if (await CheckAsync(transaction, video, changesContent: false, ct) is not EditOutcome.Accepted and var refusal)
        {
            return refusal;
        }

        if (
            !await PendingEdits.DiscardAsync(transaction, video!, edit => edit.Version == version, ct)
            && !await VersionSwitch.RemoveAsync(transaction, video!, version, ct)
        )
        {
            return EditOutcome.UnknownVersion;
        }

        await transaction.AuditAsync("video.remove_version", videoId, [("version", $"{version}")], ct);
        await transaction.CommitAsync(ct);
        return EditOutcome.Accepted;
    }

    /// <summary>Removes replaced versions whose last viewers have had this long for pauses.</summary>
    public async Task ExpireAsync(TimeSpan grace, CancellationToken ct)
    {
        var expired = await database.Source.ListAsync(
            $"select video_id, version from video_versions where played_until < now() - $1 order by played_until limit {Batch}",
            [grace],
            row => (row.GetGuid(0), row.GetInt32(1)),
            ct
        );
        foreach (var (videoId, version) in expired)
        {
            await using var transaction = await database.BeginAsync(ct);
            if (await transaction.LockVideoAsync(videoId, ct) is { } video)
            {
                await VersionSwitch.RemoveAsync(transaction, video, version, ct);
                await transaction.CommitAsync(ct);
            }
        }
    }

    /// <param name="version">The version whose file is used. Default: the served one.</param>
    /// <param name="trim">Default: that version's range.</param>
    private async Task<EditOutcome> EditAsync(Guid videoId, int? version, RangeChange? trim, bool removesOlder, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var video = await transaction.LockVideoAsync(videoId, ct);
        if (await CheckAsync(transaction, video, changesContent: true, ct) is not EditOutcome.Accepted and var refusal)
        {
            return refusal;
        }

        var served = (await FindAsync(transaction, video!, video!.Version, ct))!;
        if ((version is { } number ? await FindAsync(transaction, video, number, ct) : served) is not var (wanted, seconds))
        {
            return EditOutcome.UnknownVersion;
        }

        const string IsOptimized = "select exists (select from optimizations where video_id = $1 and version = $2 and first_version < $2)";
        if (
            (version ?? video.Version) != video.Version
            && wanted == served.Content
            && await transaction.Connection.ScalarAsync<bool>(IsOptimized, [videoId, video.Version], ct)
        )
        {
            return EditOutcome.Optimized;
        }

        var kind = wanted.SourceKey == served.Content.SourceKey ? EditKind.Trim : EditKind.Replace;
        var open = await PendingEdits.FindAsync(transaction, videoId, ct) is { IsOpen: true } pending ? pending : null;
        if (trim is not null)
        {
            // A trim keeps a correction and cuts that are still being made.
            var coming = open is not null && open.Content.SourceKey == wanted.SourceKey ? open.Content : wanted;
            var range = trim.ApplyTo(coming.Range);
            wanted = coming with { Range = range.FittedTo(seconds) };
            if (range.Cuts.Any(cut => cut.Start >= Math.Round(seconds, 3)))
            {
                return EditOutcome.CutOutsideSource;
            }

            if (wanted.Range != SourceRange.Whole && Math.Round(wanted.Range.SecondsOf(seconds), 3) < MinTrimmedSeconds)
            {
                return EditOutcome.OutsideSource;
            }
        }

        var isBeingMade = open?.Content == wanted;
        if (isBeingMade ? !removesOlder : open?.Kind > kind)
        {
            return isBeingMade ? EditOutcome.Accepted : EditOutcome.Busy;
        }

        await transaction.AuditAsync(
            trim is null ? "video.restore_version" : "video.trim",
            videoId,
            [
                ("version", version?.ToString()),
                ("start", $"{wanted.Range.Start}"),
                ("end", wanted.Range.End?.ToString()),
                ("cuts", wanted.Range.Cuts.Count > 0 ? string.Join(',', wanted.Range.Cuts) : null),
                ("remove_older", removesOlder ? "true" : null),
            ],
            ct
        );
        if (wanted == served.Content)
        {
            await (isBeingMade ? Task.CompletedTask : VersionJobs.DiscardAsync(transaction, video, ct));
            await (removesOlder ? VersionSwitch.RemoveOlderAsync(transaction, video, ct) : Task.CompletedTask);
        }
        else
        {
            await (wanted.Range.Cuts.Count > 0 ? transaction.UseAsync(SourceCut.Feature, ct) : Task.CompletedTask);
            var jobId = isBeingMade ? open!.JobId : await VersionJobs.StartAsync(transaction, video, kind, wanted, ct);
            await transaction.Connection.ExecuteAsync("update jobs set removes_older = $2 where id = $1", [jobId, removesOlder], ct);
            if (trim is null || wanted.Range == SourceRange.Whole) // a full account must be able to cut something off
            {
                await transaction.EnforceStorageQuotaAsync(video.OwnerId, 1, ct);
            }
        }

        await transaction.CommitAsync(ct);
        return EditOutcome.Accepted;
    }

    internal static async Task<EditOutcome> CheckAsync(
        LifecycleTransaction transaction,
        LockedVideo? video,
        bool changesContent,
        CancellationToken ct
    )
    {
        const string IsInChunkStore = "select withdrawn_at is null from chunk_uploads where video_id = $1";
        return video is null || !VideoLifecycle.IsVisible(video.State) ? EditOutcome.UnknownVideo
            : video.State != VideoState.Ready ? EditOutcome.NotReady
            : changesContent && await transaction.Connection.ScalarAsync<bool>(IsInChunkStore, [video.Id], ct) ? EditOutcome.InChunkStore
            : EditOutcome.Accepted;
    }

    private static Task<Found?> FindAsync(LifecycleTransaction transaction, LockedVideo video, int version, CancellationToken ct) =>
        transaction.Connection.FirstAsync(
            $"""
            select {VersionContent.ColumnsOf("p")}, {SourceSeconds} from video_versions p
            where p.video_id = $1 and p.version = $2 and (p.version = $3 or p.played_until is not null)
            """,
            [video.Id, version, video.Version],
            row => new Found(VersionContent.Read(row, 0), row.GetDouble(5)),
            ct
        );

    private sealed record Found(VersionContent Content, double SourceSeconds);
}
