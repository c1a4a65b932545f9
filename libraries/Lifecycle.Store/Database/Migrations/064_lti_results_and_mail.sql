-- Whether the last graded launch has allowed the tool to read its own columns of the gradebook.
alter table lti_courses add column shares_results boolean not null default false;

-- The outbox of the mail that asks the owner. A copy that follows its original is decided before it is due.
alter table lti_uses
    add column mail_due      timestamptz default now() + interval '1 minute', -- during an attempt, the end of its lease
    add column mail_attempts integer not null default 0;

create index lti_uses_mail on lti_uses (mail_due) where mail_due is not null and not is_decided;
