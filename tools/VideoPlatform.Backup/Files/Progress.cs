namespace VideoPlatform.Backup.Files;

/// <summary>Writes every few seconds how far a copy is, and what it came to at its end.</summary>
internal sealed class Progress : IAsyncDisposable
{
    private static readonly TimeSpan _interval = TimeSpan.FromSeconds(5);

    private readonly string _what;
    private readonly long _files;
    private readonly long _bytes;
    private readonly TextWriter _output;
    private readonly long _started = TimeProvider.System.GetTimestamp();
    private readonly ITimer _timer;
    private long _filesDone;
    private long _bytesDone;

    public Progress(string what, long files, long bytes, TextWriter output)
    {
        (_what, _files, _bytes, _output) = (what, files, bytes, output);
        _timer = TimeProvider.System.CreateTimer(_ => Write(), null, _interval, _interval);
    }

    /// <summary>Adds a file that is done, with all of its bytes.</summary>
    public void Add(long bytes)
    {
        Interlocked.Increment(ref _filesDone);
        Interlocked.Add(ref _bytesDone, bytes);
    }

    public async ValueTask DisposeAsync()
    {
        await _timer.DisposeAsync();
        Write();
    }

    private void Write()
    {
        var (files, bytes) = (Interlocked.Read(ref _filesDone), Interlocked.Read(ref _bytesDone));
        var seconds = Math.Max(0.001, TimeProvider.System.GetElapsedTime(_started).TotalSeconds);
        var left =
            files < _files && bytes > 0 ? $", {TimeSpan.FromSeconds((_bytes - bytes) / (bytes / seconds)):d\\.hh\\:mm\\:ss} left" : "";
        _output.WriteLine($"{_what}: {files:N0} of {_files:N0}, {Size(bytes)} of {Size(_bytes)}, {Size((long)(bytes / seconds))}/s{left}");
    }

    private static string Size(long bytes) => bytes < 1 << 20 ? $"{bytes / 1024.0:0.0} KiB" : $"{bytes / (double)(1 << 20):N0} MiB";
}
