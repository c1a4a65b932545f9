await Live.Ingest.LiveIngest.Build(args).RunAsync();
