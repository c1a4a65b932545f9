-- Whose share of the pool something takes: the account's, or without one the sender's, known by a keyed hash of the address. Null: nobody knows.
alter table videos add column client text;
create index videos_client on videos (client, created_at) where client is not null;
alter table streams add column client text;
create index streams_client on streams (client, accepted_at desc) where client is not null;

-- Owners take turns: within one, priority and then the order of the jobs decide.
alter table tasks add column owner text not null default '';
update tasks t set owner = v.owner_id::text from videos v where v.id = t.video_id and v.owner_id is not null and t.state in ('waiting', 'runnable', 'leased');
drop index tasks_claim;
create index tasks_claim on tasks (owner, priority desc, job_sequence, ordinal, kind) where state = 'runnable';

create table turns (
    owner  text primary key,
    served double precision not null                      -- seconds of slots that the pool has spent on it, from where the clock stood when it came; '*' is the clock
);
insert into turns (owner, served) select distinct owner, 0 from tasks where state in ('waiting', 'runnable', 'leased') union select '', 0 union select '*', 0;
