namespace Storage.Node.Log.Files;

/// <summary>
/// The file system that the log needs: real files, or a test's record of writes and fsyncs, which it replays up to any crash.
/// </summary>
public interface ILogDisk
{
    IReadOnlyList<string> Names();

    /// <exception cref="IOException">The file exists, or the disk fails.</exception>
    ILogFile Create(string name);

    ILogFile Open(string name);

    /// <summary>Replaces <paramref name="to"/> if it exists.</summary>
    void Rename(string from, string to);

    void Delete(string name);

    /// <summary>Makes creations, renames and deletions durable.</summary>
    void FlushFolder();

    /// <summary>Usage of the file system in percent.</summary>
    double UsedPercent();
}

/// <summary>One file of the log. Reads can run concurrently with each other and with the only writer.</summary>
public interface ILogFile : IDisposable
{
    long Length { get; }

    /// <returns>The number of bytes read: fewer than requested only at the end of the file.</returns>
    /// <exception cref="ObjectDisposedException">Compaction has deleted the file and moved its records.</exception>
    int Read(Span<byte> buffer, long offset);

    /// <exception cref="DiskFullException">Part of the data may have been written.</exception>
    void Write(IReadOnlyList<ReadOnlyMemory<byte>> buffers, long offset);

    void Truncate(long length);

    /// <summary>
    /// Calls fsync. After a failure, the state of everything written since the last success is unknown, and a successful retry proves
    /// nothing.
    /// </summary>
    void Flush();
}

/// <summary>ENOSPC or EDQUOT. Answered with 507; other failures get 500.</summary>
public sealed class DiskFullException(string message, Exception inner) : IOException(message, inner);
