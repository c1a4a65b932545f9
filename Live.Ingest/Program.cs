await Live.Ingest.IngestServer.Build(args).RunAsync();
