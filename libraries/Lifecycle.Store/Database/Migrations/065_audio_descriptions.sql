-- Uploaded audio descriptions. Each belongs to a file of its video, like captions.
create table audio_descriptions (
    id uuid primary key,
    video_id uuid not null references videos on delete cascade,
    source_key text,
    language text not null,
    -- A request writes a receiving one. The job of a pending one checks it, and puts it in place of the accepted one.
    state text not null default 'receiving' check (state in ('receiving', 'pending', 'accepted')),
    file_name text,
    object_key text not null,
    bytes bigint not null,
    sha256 bytea,
    -- The part of the video's file that it was made for.
    range_start double precision not null,
    range_end double precision,
    job_id uuid unique references jobs on delete set null,
    created_at timestamptz not null default now(),
    check ((sha256 is null) = (state = 'receiving'))
);
create index audio_descriptions_video on audio_descriptions (video_id);
create unique index audio_descriptions_language on audio_descriptions (video_id, coalesce(source_key, ''), language, state)
    where state <> 'receiving';

-- A description, encoded with the times of one version.
create table described_tracks (
    video_id uuid not null,
    version integer not null,
    description_id uuid not null references audio_descriptions on delete cascade,
    rendition jsonb not null,
    primary key (video_id, version, description_id),
    foreign key (video_id, version) references video_versions on delete cascade
);
create index described_tracks_description on described_tracks (description_id);
