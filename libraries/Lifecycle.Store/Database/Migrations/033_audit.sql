-- No foreign keys: an entry outlives its actor and its resource.
create table audit_log (
    id          bigint generated always as identity primary key,
    at          timestamptz not null default now(),
    actor_id    uuid,                  -- null: a caller without an account, or, without an address, the platform
    actor_email text,                  -- at the time of the action
    address     inet,
    action      text not null,         -- the kind of resource, a dot and a verb: video.delete
    resource_id text not null,
    details     jsonb not null default '{}'
);
create index audit_log_actor on audit_log (actor_id, id);
create index audit_log_action on audit_log (action, id);
create index audit_log_resource on audit_log (resource_id, id);
create index audit_log_at on audit_log (at);
