update video_usage set due = now() where due is not null -- a backup has only needed objects
