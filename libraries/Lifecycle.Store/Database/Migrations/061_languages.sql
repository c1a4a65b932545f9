-- BCP 47 tags: what the account's holder chose, and the language of the request that made a link or an offer.
alter table users add column language text;
alter table account_links add column language text;
alter table offers add column language text;
