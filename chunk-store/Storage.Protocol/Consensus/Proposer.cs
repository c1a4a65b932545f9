using System.Text.Json;

namespace Storage.Protocol.Consensus;

/// <param name="Value">
/// The chosen value, which can be another proposer's. <see langword="null"/> if undecided: too few acceptors answered, or other proposers
/// kept outbidding this one. The result is then unknown, and the call can be retried.
/// </param>
/// <param name="Ballot">The ballot in which this proposer saw it chosen.</param>
public sealed record Proposal(string? Value, long Ballot);

/// <summary>Single-decree Paxos (Lamport, "Paxos Made Simple", 2001), one instance per chunk.</summary>
/// <param name="random">
/// Keeps the ballots and pauses of proposers apart. Must be thread-safe like <see cref="Random.Shared"/>, except in a simulation, which
/// uses a seeded one.
/// </param>
/// <param name="replyWithin">Timeout of a message.</param>
public sealed class Proposer(TimeProvider time, Random random, TimeSpan replyWithin)
{
    /// <summary>Belongs to the caller that fixed the chunk's acceptors. There is no lower ballot, so it needs no prepare.</summary>
    public const long FirstBallot = 1;

    /// <summary>Rounds before a call gives up. Competing proposers pause between rounds and normally finish much earlier.</summary>
    private const int MaxRounds = 10;

    private const int PauseMilliseconds = 10;

    /// <summary>Random bits below the round number, drawn again for each ballot.</summary>
    private const int DrawnBits = 20;

    /// <summary>
    /// Higher promises are ignored. Real proposers never reach them (2^42 rounds), but a broken acceptor could claim one and make ballots
    /// overflow.
    /// </summary>
    private const long MaxBallot = long.MaxValue >> 1;

    /// <param name="group">The chunk's acceptors. Every call for this chunk, by any caller, must pass the same ones.</param>
    /// <param name="isFirst">
    /// Whether this caller owns <see cref="FirstBallot"/> and has not used it yet. It then skips the prepare. An aborted call or a crash
    /// uses it up. A second use is safe, but can stay undecided while an acceptor is unavailable.
    /// </param>
    public async Task<Proposal> ProposeAsync(
        string chunkId,
        string value,
        IReadOnlyList<IAcceptorPeer> group,
        bool isFirst,
        CancellationToken ct
    )
    {
        var majority = (group.Count / 2) + 1;
        var wanted = majority;
        var highest = isFirst ? 0 : FirstBallot;
        for (var round = 1; round <= MaxRounds; round++)
        {
            var ballot = isFirst && round == 1 ? FirstBallot : Above(highest);
            var proposed = value;
            if (ballot != FirstBallot)
            {
                var promises = await AskAsync(group, wanted, (peer, within) => peer.PrepareAsync(chunkId, ballot, within), ct);
                highest = HighestOf(ballot, promises.Select(reply => reply.Promised));
                var granted = promises.Where(reply => reply.Granted).ToList();
                if (granted.Count < majority)
                {
                    await PauseAsync(round, ct);
                    continue;
                }

                if (SafeValue(value, granted, group.Count) is not { } safe)
                {
                    wanted = group.Count;
                    await PauseAsync(round, ct);
                    continue;
                }

                proposed = safe;
            }

            var accepts = await AskAsync(group, majority, (peer, within) => peer.AcceptAsync(chunkId, ballot, proposed, within), ct);
            if (accepts.Count(reply => reply.Granted) >= majority)
            {
                return new(proposed, ballot);
            }

            highest = HighestOf(Math.Max(ballot, highest), accepts.Select(reply => reply.Promised));
            await PauseAsync(round, ct);
        }

        return new(null, highest);
    }

    /// <summary>
    /// Returns the value to propose. A value that a majority may already have chosen must be proposed again; this makes Paxos safe. A
    /// ballot has one value, except <see cref="FirstBallot"/> if it was used twice, for example after a restore of Postgres. Then only
    /// values count that the missing answers could complete to a majority.
    /// </summary>
    /// <returns><see langword="null"/> if several values are possible and more answers are needed.</returns>
    private static string? SafeValue(string own, List<AcceptorAnswer> granted, int acceptors)
    {
        var last = granted.Max(reply => reply.AcceptedBallot);
        var accepted = granted
            .Where(reply => reply.AcceptedBallot == last)
            .Select(reply => reply.AcceptedValue)
            .OfType<string>()
            .CountBy(value => value)
            .ToList();
        if (accepted.Count > 1)
        {
            accepted.RemoveAll(one => one.Value + acceptors - granted.Count <= acceptors / 2);
        }

        return accepted switch
        {
            [] => own,
            [var earlier] => earlier.Key,
            _ => null,
        };
    }

    private static long HighestOf(long own, IEnumerable<long> promised) => promised.Where(ballot => ballot < MaxBallot).Append(own).Max();

    private long Above(long highest) => (((highest >> DrawnBits) + 1) << DrawnBits) | (uint)random.Next(1 << DrawnBits);

    private Task PauseAsync(int round, CancellationToken ct) =>
        Task.Delay(TimeSpan.FromMilliseconds(random.Next(1, PauseMilliseconds * round)), time, ct);

    /// <summary>
    /// Asks all acceptors in parallel. Returns after <paramref name="wanted"/> grants, or when a majority has become impossible, and
    /// cancels the others.
    /// </summary>
    private async Task<List<AcceptorAnswer>> AskAsync(
        IReadOnlyList<IAcceptorPeer> group,
        int wanted,
        Func<IAcceptorPeer, CancellationToken, Task<AcceptorAnswer>> ask,
        CancellationToken ct
    )
    {
        using CancellationTokenSource deadline = new(replyWithin, time);
        using var within = CancellationTokenSource.CreateLinkedTokenSource(ct, deadline.Token);
        List<Task<AcceptorAnswer?>> asked = [.. group.Select(peer => AnswerAsync(ask(peer, within.Token), within.Token))];
        List<AcceptorAnswer> answers = [];
        var (granted, lost) = (0, 0);
        while (asked.Count > 0 && granted < wanted && lost < (group.Count + 1) / 2)
        {
            var ended = await Task.WhenAny(asked);
            asked.Remove(ended);
            var answer = await ended;
            _ = answer is { Granted: true } ? granted++ : lost++;
            if (answer is not null)
            {
                answers.Add(answer);
            }
        }

        End(within);
        ct.ThrowIfCancellationRequested();
        return answers;
    }

    /// <summary>CancelAsync would run continuations on the thread pool, but a simulation has one thread.</summary>
    private static void End(CancellationTokenSource late) => late.Cancel();

    /// <returns><see langword="null"/> without an answer. The acceptor may still have processed the request.</returns>
    private static async Task<AcceptorAnswer?> AnswerAsync(Task<AcceptorAnswer> asked, CancellationToken ct)
    {
        // Every proposal cancels its slowest acceptor. Throwing for that would cost more than the rest of the proposal.
        var ended = asked.WaitAsync(ct);
        await ((Task)ended).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        try
        {
            return ended.IsCanceled ? null : await ended;
        }
        catch (Exception exception)
            when (exception is OperationCanceledException or IOException or HttpRequestException or TimeoutException or JsonException)
        {
            return null;
        }
    }
}
