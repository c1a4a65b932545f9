using Lifecycle.Contracts.Captions;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Limiting;
using Lifecycle.Store.Transitions;

namespace Lifecycle.Store.Captions;

public enum CaptionOutcome
{
    Created,
    Done,
    UnknownVideo,
    UnknownTrack,
    Changed,
    TooManyTracks,
    TooLarge,
    TrackExists,
    NotReady,
    NoAudio,
    OtherJobOpen,
}

/// <param name="Cues">Includes those that were trimmed off.</param>
public sealed record CaptionSummary(CaptionTrack Track, CaptionOrigin Origin, int Cues, DateTimeOffset UpdatedAt);

/// <summary>Keeps the caption tracks of videos.</summary>
public sealed class CaptionStore(LifecycleDatabase database)
{
    /// <summary>A track is larger than its file after escaping, in UTF-8, and with the cues that a trim hides.</summary>
    private const int MaxTrackBytes = 3 * CaptionTrack.MaxFileBytes;

    public Task<List<CaptionSummary>> ListAsync(Guid videoId, CancellationToken ct) =>
        database.Source.ListAsync(
            "select language, label, origin, cardinality(starts), updated_at from captions where video_id = $1 order by language",
            [videoId],
            row => new CaptionSummary(
                new(row.GetString(0), row.GetString(1)),
                CaptionRows.OriginOf(row.GetString(2)),
                row.GetInt32(3),
                row.GetFieldValue<DateTimeOffset>(4)
            ),
            ct
        );

    public async Task<StoredCaptions?> FindAsync(Guid videoId, string language, CancellationToken ct)
    {
        await using var connection = await database.Source.OpenConnectionAsync(ct);
        return await CaptionRows.FindAsync(connection, videoId, language, ct);
    }

    /// <summary>Stores the owner's track. All cues are in the time of the served version.</summary>
    /// <param name="label">Null keeps the owner's or the source's label, or else takes the language's name.</param>
    /// <param name="mayReplace">Gets the current cues, or null if there is no track.</param>
    /// <exception cref="StorageQuotaException">The track grows, and the account has no room.</exception>
    public async Task<(CaptionOutcome Outcome, IEnumerable<Cue> Shown)> PutAsync(
        Guid videoId,
        string language,
        string? label,
        IReadOnlyList<Cue> cues,
        Func<IEnumerable<Cue>?, bool> mayReplace,
        CancellationToken ct
    )
    {
        await using var transaction = await database.BeginAsync(ct);
        var connection = transaction.Connection;
        if (await transaction.LockVideoAsync(videoId, ct) is not { } video || !VideoLifecycle.IsVisible(video.State))
        {
            return (CaptionOutcome.UnknownVideo, []);
        }

        var range = await transaction.RangeOfAsync(video, ct);
        var old = await CaptionRows.FindAsync(connection, videoId, language, ct);
        Cue[] stored = [.. cues.Replacing(old?.Cues ?? [], range)];
        var bytes = CaptionRows.BytesOf(stored);
        var refusal =
            !mayReplace(old?.Cues.ShownIn(range)) ? CaptionOutcome.Changed
            : bytes > MaxTrackBytes ? CaptionOutcome.TooLarge
            : await CaptionRows.RefusalAsync(connection, videoId, language, CaptionOrigin.Owner, ct);
        if (refusal is { } outcome)
        {
            return (outcome, []);
        }

        label ??= old is { Origin: not CaptionOrigin.Automatic } ? old.Track.Label : LanguageTags.NameOf(language);
        await CaptionRows.WriteAsync(connection, videoId, new(new(language, label), CaptionOrigin.Owner, stored), ct);
        await transaction.ContentChangedAsync(video, ct);
        await transaction.AuditAsync("video.set_captions", videoId, [("language", language)], ct);
        if (bytes > CaptionRows.BytesOf(old?.Cues ?? []))
        {
            await transaction.EnforceStorageQuotaAsync(video.OwnerId, 0, ct);
        }

        await transaction.CommitAsync(ct);
        return (old is null ? CaptionOutcome.Created : CaptionOutcome.Done, stored.ShownIn(range));
    }

    public async Task<CaptionOutcome> DeleteAsync(Guid videoId, string language, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await transaction.LockVideoAsync(videoId, ct) is not { } video || !VideoLifecycle.IsVisible(video.State))
        {
            return CaptionOutcome.UnknownVideo;
        }

        if (!await CaptionRows.DeleteAsync(transaction.Connection, videoId, language, ct))
        {
            return CaptionOutcome.UnknownTrack;
        }

        await transaction.ContentChangedAsync(video, ct);
        await transaction.AuditAsync("video.delete_captions", videoId, [("language", language)], ct);
        await transaction.CommitAsync(ct);
        return CaptionOutcome.Done;
    }
}
