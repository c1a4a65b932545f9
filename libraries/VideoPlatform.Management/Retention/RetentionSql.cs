namespace VideoPlatform.Management.Retention;

/// <summary>Says which videos the rules concern. The preview, the warnings and the last check share it.</summary>
internal static class RetentionSql
{
    public const string UsedVideos = "videos v cross join site s left join video_uses u on u.video_id = v.id";

    public const string LastUse = "greatest(u.used_on, v.created_at::date, s.counts_use_since)";

    /// <summary>The chunk store does not report what is played.</summary>
    public const string IsSubject = """
        v.state in ('READY', 'FAILED') and not v.is_kept and v.hold_reason is null
            and not exists (select from chunk_uploads c where c.video_id = v.id and c.withdrawn_at is null)
        """;

    public const string CanShrink = """
        v.state = 'READY' and not v.is_archived and exists (
            select from video_versions p
            where p.video_id = v.id and p.version = v.version
                and coalesce(p.summary, '{"renditions":[0,0]}') #> '{renditions,1}' is not null)
        """;

    /// <summary>The day on which the rule of warning <c>w</c> applies. Null if it is off, or does not concern the video.</summary>
    public const string DueOn = $"""
        case when {IsSubject} and (w.action = 'trash' or {CanShrink}) then
            ({LastUse} + make_interval(months => case w.action when 'trash' then s.trash_months else s.archive_months end))::date end
        """;

    /// <summary>Whether warning <c>w</c> still holds. A use, a longer period or another owner voids it.</summary>
    public const string Holds = $"""
        exists (select from {UsedVideos} where v.id = w.video_id and v.owner_id is not distinct from w.owner_id and {DueOn} <= w.due_on)
        """;

    /// <summary>Whether a mail can reach account <c>o</c>, and it can keep a video.</summary>
    public const string HasMail = "(o.disabled_at is null and o.role <> 'viewer' and o.email not like '%.invalid')";
}
