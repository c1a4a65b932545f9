using Lifecycle.Contracts.Captions;
using Lifecycle.Contracts.Media;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Jobs;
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

    /// <summary>The cues go beyond the served trim, and so are meant for the one that is being made.</summary>
    TrimUnfinished,

    /// <summary>The tag is that of descriptions, which cannot be made from the audio.</summary>
    NotSpeech,
}

/// <param name="Cues">Includes those that were trimmed off.</param>
/// <param name="IsServed">False for a track of the file that is being processed.</param>
public sealed record CaptionSummary(
    CaptionTrack Track,
    CaptionOrigin Origin,
    int Cues,
    DateTimeOffset UpdatedAt,
    bool IsServed,
    bool IsWithheld,
    bool NeedsReview
);

/// <param name="IsCorrection">Whether the cues were made from the served ones, and so are for that version in any case.</param>
/// <param name="IsAutomatic">Whether they come from speech recognition, and have not been checked.</param>
/// <param name="WithholdsFlightData">Whether the owner may not have looked at them, as with a file that lay beside the video.</param>
public sealed record CaptionSource(bool IsCorrection = false, bool IsAutomatic = false, bool WithholdsFlightData = false);

/// <summary>Keeps the caption tracks of videos.</summary>
public sealed class CaptionStore(LifecycleDatabase database)
{
    /// <summary>A track is larger than its file after escaping, in UTF-8, and with the cues that a trim hides.</summary>
    private const int MaxTrackBytes = 3 * CaptionTrack.MaxFileBytes;

    public Task<List<CaptionSummary>> ListAsync(Guid videoId, CancellationToken ct) =>
        database.Source.ListAsync(
            $"""
            select language, label, origin, cardinality(starts), updated_at, source_key = {CaptionRows.ServedFile}, is_withheld,
                {CaptionRows.NeedsReviewSql}
            from captions c
            where video_id = $1 and source_key in (select {CaptionRows.ServedFile}
                union all select coalesce(j.source_key, '') from jobs j where j.video_id = $1 and {PendingEdits.IsPendingSql})
            order by language
            """,
            [videoId],
            row => new CaptionSummary(
                new(row.GetString(0), row.GetString(1)),
                CaptionRows.OriginOf(row.GetString(2)),
                row.GetInt32(3),
                row.GetFieldValue<DateTimeOffset>(4),
                row.GetBoolean(5),
                row.GetBoolean(6),
                row.GetBoolean(7)
            ),
            ct
        );

    /// <param name="file">Default: the served one.</param>
    public async Task<StoredCaptions?> FindAsync(Guid videoId, string language, CancellationToken ct, string? file = null)
    {
        await using var connection = await database.Source.OpenConnectionAsync(ct);
        return await CaptionRows.FindAsync(connection, videoId, language, ct, file);
    }

    /// <summary>Returns the served file's cues within which a trim would cut, in source time.</summary>
    public async Task<List<(string Language, Cue Cue)>> DividedAsync(Guid videoId, SourceRange range, CancellationToken ct)
    {
        var maxPerTrack = 20 + (4 * range.Cuts.Count);
        await using var connection = await database.Source.OpenConnectionAsync(ct);
        List<(string, Cue)> divided = [];
        await foreach (var (track, _, cues) in CaptionRows.AllAsync(connection, videoId, ct))
        {
            divided.AddRange(cues.Where(cue => cue.IsDividedBy(range)).Take(maxPerTrack).Select(cue => (track.Language, cue)));
        }

        return divided;
    }

    /// <summary>Stores the owner's track for the served version, or for another file that is being processed.</summary>
    /// <param name="label">Null keeps the owner's or the source's label, or else takes the language's name.</param>
    /// <param name="mayReplace">Gets the current cues, or null if there is no track.</param>
    /// <exception cref="StorageQuotaException">The track grows, and the account has no room.</exception>
    public async Task<(CaptionOutcome Outcome, IEnumerable<Cue> Shown)> PutAsync(
        Guid videoId,
        string language,
        string? label,
        IReadOnlyList<Cue> cues,
        Func<IEnumerable<Cue>?, bool> mayReplace,
        CancellationToken ct,
        CaptionSource? source = null
    )
    {
        var (isCorrection, isAutomatic, withholdsFlightData) = source ?? new();
        await using var transaction = await database.BeginAsync(ct);
        var connection = transaction.Connection;
        if (await transaction.LockVideoAsync(videoId, ct) is not { } video || !VideoLifecycle.IsVisible(video.State))
        {
            return (CaptionOutcome.UnknownVideo, []);
        }

        var pending = isCorrection ? null : await PendingEdits.FindAsync(transaction, videoId, ct);
        var (file, range) = pending is { IsOpen: true, Kind: EditKind.Replace, Content: var next }
            ? ((string?)(next.SourceKey ?? ""), next.Range)
            : (null, await transaction.RangeOfAsync(video, ct));
        var own = await CaptionRows.FindAsync(connection, videoId, language, ct, file);
        var old = own ?? (file is null ? null : await CaptionRows.FindAsync(connection, videoId, language, ct));
        var isWithheld = (withholdsFlightData || old?.IsWithheld == true) && FlightData.IsIn(cues);
        var earlier = own?.IsWithheld == isWithheld ? own.Cues : []; // or undoing a trim would publish positions
        Cue[] stored = [.. cues.Replacing(earlier, range)];
        var bytes = CaptionRows.BytesOf(stored);
        var refusal =
            !mayReplace(old?.Cues.ShownIn(range)) ? CaptionOutcome.Changed
            : pending is { IsOpen: true, Kind: EditKind.Trim } && cues.Any(cue => range.ToSource(cue.Start / 1000.0) >= range.End)
                ? CaptionOutcome.TrimUnfinished
            : bytes > MaxTrackBytes ? CaptionOutcome.TooLarge
            : await CaptionRows.RefusalAsync(connection, videoId, language, CaptionOrigin.Owner, ct, file);
        if (refusal is { } outcome)
        {
            return (outcome, []);
        }

        label ??=
            isWithheld ? FlightData.Track.Label
            : isAutomatic ? CaptionTrack.Automatic(language).Label
            : old is { Origin: not CaptionOrigin.Automatic, IsWithheld: false } ? old.Track.Label
            : LanguageTags.NameOf(language);
        StoredCaptions captions = new(new(language, label), isAutomatic ? CaptionOrigin.Automatic : CaptionOrigin.Owner, stored);
        await CaptionRows.WriteAsync(connection, videoId, captions with { IsWithheld = isWithheld }, ct, file);
        await transaction.ContentChangedAsync(video, ct);
        await transaction.AuditAsync("video.set_captions", videoId, [("language", language)], ct);
        if (bytes > CaptionRows.BytesOf(old?.Cues ?? []))
        {
            await transaction.EnforceStorageQuotaAsync(video.OwnerId, 0, ct);
        }

        await transaction.CommitAsync(ct);
        return (old is null ? CaptionOutcome.Created : CaptionOutcome.Done, stored.ShownIn(range));
    }

    /// <summary>Makes a track that needs a review the owner's, and publishes a withheld one.</summary>
    public async Task<CaptionOutcome> ApproveAsync(Guid videoId, string language, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await transaction.LockVideoAsync(videoId, ct) is not { } video || !VideoLifecycle.IsVisible(video.State))
        {
            return CaptionOutcome.UnknownVideo;
        }

        var captions = await CaptionRows.FindAsync(transaction.Connection, videoId, language, ct);
        var needsReview = await transaction.Connection.ScalarAsync<bool>(
            $"""
            select exists (select from captions c
                where video_id = $1 and language = $2 and source_key = {CaptionRows.ServedFile} and {CaptionRows.NeedsReviewSql})
            """,
            [videoId, language],
            ct
        );
        if (captions is not null && (captions.IsWithheld || needsReview))
        {
            var track = captions.Track.Label.EndsWith(CaptionTrack.AutomaticMark, StringComparison.Ordinal)
                ? new(language, LanguageTags.NameOf(language))
                : captions.Track;
            var origin = needsReview ? CaptionOrigin.Owner : captions.Origin;
            await CaptionRows.WriteAsync(transaction.Connection, videoId, new(track, origin, captions.Cues), ct);
            await transaction.ContentChangedAsync(video, ct);
            await transaction.AuditAsync("video.approve_captions", videoId, [("language", language)], ct);
            await transaction.CommitAsync(ct);
        }

        return captions is null ? CaptionOutcome.UnknownTrack : CaptionOutcome.Done;
    }

    /// <param name="language">Null for all captions, also those that are not extracted yet.</param>
    public async Task<CaptionOutcome> DeleteAsync(Guid videoId, string? language, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await transaction.LockVideoAsync(videoId, ct) is not { } video || !VideoLifecycle.IsVisible(video.State))
        {
            return CaptionOutcome.UnknownVideo;
        }

        await PendingEdits.MarkEditedAsync(transaction, videoId, ct);
        if (await CaptionRows.DeleteAsync(transaction.Connection, videoId, language ?? "*", ct) == 0 && language is not null)
        {
            return CaptionOutcome.UnknownTrack;
        }

        await transaction.ContentChangedAsync(video, ct);
        await transaction.AuditAsync("video.delete_captions", videoId, [("language", language)], ct);
        await transaction.CommitAsync(ct);
        return CaptionOutcome.Done;
    }
}
