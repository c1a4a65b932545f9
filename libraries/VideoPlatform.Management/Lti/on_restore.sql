-- Higher scores may have been sent since the backup. They must not pass for an instructor's grades.
with widened as (
    update lti_scores set sent_percents = array(select generate_series(coalesce((select min(n) from unnest(sent_percents) n), 1), 100))
    where not is_overridden)
delete from lti_codes
