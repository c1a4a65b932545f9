using Storage.Protocol.Chunks;

namespace VideoPlatform.Backup.Verifying;

/// <param name="What">What it does, such as <c>deleted</c>.</param>
/// <param name="RunAsync">Returns <see langword="false"/> if it is not possible after all.</param>
internal sealed record Repair(string What, Func<CancellationToken, Task<bool>> RunAsync);

/// <summary>Names differences, and repairs them if that was asked for.</summary>
/// <param name="expectsLeftovers">After a restore, the stores still have the files of the databases that were replaced.</param>
internal sealed class Differences(TextWriter output, bool repairs, bool expectsLeftovers = false)
{
    private int _leftovers;
    private int _found;
    private int _repaired;

    /// <summary>Can be called from several threads.</summary>
    /// <param name="what">A sentence without its full stop.</param>
    /// <param name="repair">The possible repairs, best first.</param>
    public async Task AddAsync(string what, IEnumerable<Repair> repair, CancellationToken ct)
    {
        Interlocked.Increment(ref _found);
        List<Repair> possible = [.. repair];
        if (!repairs)
        {
            output.WriteLine($"{what}.{(possible.Count > 0 ? "" : " It cannot be repaired from the platform itself.")}");
            return;
        }

        foreach (var each in possible)
        {
            try
            {
                if (await each.RunAsync(ct))
                {
                    Interlocked.Increment(ref _repaired);
                    output.WriteLine($"{what}. Repaired: {each.What}.");
                    return;
                }
            }
            catch (Exception exception) when (exception is InvalidDataException or ChunkUnavailableException || Outages.IsOutage(exception))
            {
                output.WriteLine($"{what}. A repair failed: {exception.Message}.");
            }
        }

        output.WriteLine($"{what}. It was not repaired.");
    }

    /// <summary>For a file that nothing needs.</summary>
    public Task AddLeftoverAsync(string what, Repair removal, CancellationToken ct)
    {
        Interlocked.Increment(ref _leftovers);
        return expectsLeftovers ? Task.CompletedTask : AddAsync(what, [removal], ct);
    }

    /// <returns>The exit code.</returns>
    public async Task<int> EndAsync(string compared)
    {
        if (expectsLeftovers && _leftovers > 0)
        {
            output.WriteLine($"Files that only the replaced databases need: {_leftovers:N0}. verify --repair deletes them.");
        }

        output.WriteLine(
            _found == 0 ? $"{compared}. There is no difference."
            : repairs ? $"{compared}. Differences: {_found:N0}; repaired: {_repaired:N0}."
            : $"{compared}. Differences: {_found:N0}. --repair repairs what can be repaired, with --from also from a backup."
        );
        return _found == _repaired ? 0 : CommandException.Failed;
    }
}
