-- Taken out of service by an operator: what it holds is moved to others, and nothing new comes to it.
alter table nodes add column is_leaving boolean not null default false;
