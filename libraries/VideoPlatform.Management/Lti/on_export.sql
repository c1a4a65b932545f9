select 'lms_identities', to_jsonb(r) from (
    select p.name as platform, i.subject, i.has_taught, i.launched_on
    from lti_identities i join lti_platforms p on p.id = i.platform_id where i.user_id = $1) r
union all select 'lms_scores', to_jsonb(r) from (
    select g.name as course, s.percent, s.changed_at, s.sent_at,
        array(select jsonb_build_object('video_id', video_id, 'played_ms', played) from lti_progress where score_id = s.id) as videos
    from lti_identities i join lti_scores s on s.identity_id = i.id join groups g on g.id = s.group_id where i.user_id = $1) r
