namespace Processing.Worker.Tasks;

/// <summary>
/// Caches sources on this worker's disk. Each part of a source is downloaded once, when the first task needs it. Above the size limit, the
/// least recently used sources are removed, but never one in use.
/// </summary>
public sealed class SourceCache(ObjectStore objects, ScratchSpace scratch, WorkerOptions options)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, Entry> _entries = [];
    private long _clock;

    public Task<OpenSource> OpenAsync(ClaimedTask task, CancellationToken ct) => OpenKeyAsync(task.SourceKey, ct);

    /// <summary>Opens the source for chunk and audio tasks: the plan's remuxed file if there is one, otherwise the uploaded file.</summary>
    public Task<OpenSource> OpenAsync(TaskContext context, TaskOutput<MediaPlan> plan, CancellationToken ct) =>
        plan.Result.Normalized is { } normalized
            ? OpenKeyAsync(context.Stored(normalized, plan.LeaseToken).Key, ct)
            : OpenAsync(context.Task, ct);

    public async Task<OpenSource> OpenKeyAsync(string key, CancellationToken ct)
    {
        Entry entry;
        lock (_gate)
        {
            if (!_entries.TryGetValue(key, out entry!))
            {
                // This ignores the cancellation of the task that started it, because others can be waiting for it.
                entry = new(Path.Combine(scratch.Sources, Guid.NewGuid().ToString("N")));
                entry.Creation = CreateAsync(key, entry);
                _entries.Add(key, entry);
            }

            entry.Users++;
            entry.UsedAt = ++_clock;
        }

        try
        {
            return new(await entry.Creation!.WaitAsync(ct), () => Leave(entry));
        }
        catch
        {
            Leave(entry);
            throw;
        }
    }

    private async Task<SourceFile> CreateAsync(string key, Entry entry)
    {
        await Task.Yield(); // the caller holds the lock
        try
        {
            var bytes = await objects.SizeAsync(key, CancellationToken.None) ?? throw Missing();
            Admit(bytes, heldBytes: 0);
            // Allocated now, so that the space is not promised to another source as well.
            using (var file = File.OpenHandle(entry.Path, FileMode.CreateNew, FileAccess.Write, preallocationSize: bytes))
            {
                RandomAccess.SetLength(file, bytes);
            }

            SandboxFiles.LetRead(entry.Path);
            entry.Bytes = bytes;
            return new(entry.Path, async (start, end, ct) =>
            {
                if (!await objects.DownloadAsync(key, entry.Path, start, end, ct))
                {
                    throw Missing();
                }
            }) { MinSkippedBytes = options.MinSkippedBytes, AdmitCopies = copies => Admit(copies, heldBytes: bytes) };
        }
        catch
        {
            lock (_gate)
            {
                _entries.Remove(key); // the next task tries again
            }

            File.Delete(entry.Path);
            throw;
        }
    }

    private static MediaFailureException Missing() => new(new(FailureCategory.Storage, "The source is missing from the store.", ""));

    /// <summary>Unused sources must not keep a task waiting for space.</summary>
    private void Admit(long bytes, long heldBytes)
    {
        try
        {
            scratch.Admit(bytes, heldBytes);
        }
        catch (ScratchFullException)
        {
            Shrink(0);
            scratch.Admit(bytes, heldBytes);
        }
    }

    private void Leave(Entry entry)
    {
        lock (_gate)
        {
            entry.Users--;
        }

        Shrink(options.CacheBytes);
    }

    private void Shrink(long maxBytes)
    {
        lock (_gate)
        {
            foreach (
                var (key, oldest) in _entries
                    .Where(pair => pair.Value is { Users: 0, Creation.IsCompleted: true })
                    .OrderBy(pair => pair.Value.UsedAt)
                    .ToList()
            )
            {
                if (_entries.Values.Sum(each => each.Bytes) <= maxBytes)
                {
                    break;
                }

                _entries.Remove(key);
                File.Delete(oldest.Path);
            }
        }
    }

    private sealed class Entry(string path)
    {
        public string Path { get; } = path;

        public Task<SourceFile>? Creation { get; set; }

        public int Users { get; set; }

        public long UsedAt { get; set; }

        public long Bytes { get; set; }
    }
}

/// <summary>Keeps a source in the cache until disposed.</summary>
public sealed class OpenSource(SourceFile file, Action leave) : IDisposable
{
    private Action? _leave = leave;

    public SourceFile File => file;

    public void Dispose() => Interlocked.Exchange(ref _leave, null)?.Invoke();
}
