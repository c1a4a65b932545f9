using Processing.Worker.Tasks;
using VideoPlatform.ServiceDefaults;

namespace Processing.Worker.Pool;

/// <summary>
/// Tracks which work holds this worker's slots, and those kept free for a recording. A live session preempts tasks, which are released
/// without spending an attempt: those of the lowest priority first, and among them the newest, which lose the least work.
/// </summary>
public sealed class PoolSlots(WorkerOptions options)
{
    private readonly Lock _gate = new();
    private readonly List<PoolSlot> _tasks = [];
    private readonly List<PoolSlot> _idleWork = [];
    private readonly List<LiveSlot> _live = [];
    private readonly ChangeSignal _changed = new();
    private long _livePixelsPerSecond = options.LivePixelsPerSecond;
    private int _kept;

    /// <summary>.NET takes the affinity and the limits of the cgroup into account in both numbers.</summary>
    public int Total { get; } = options.SlotsFor(Environment.ProcessorCount, GC.GetGCMemoryInfo().TotalAvailableMemoryBytes);

    /// <summary>What a slot can encode for live streams, or <see langword="null"/> if not measured yet.</summary>
    public long? LivePixelsPerSecond
    {
        get => Volatile.Read(ref _livePixelsPerSecond) is > 0 and var measured ? measured : null;
        set => Volatile.Write(ref _livePixelsPerSecond, value ?? 0);
    }

    /// <summary>Slots held by tasks and live sessions.</summary>
    public int Busy => Locked(() => Math.Min(Held + HeldByIdleWork, Total));

    /// <summary>Includes the slots of idle work, which any other work preempts.</summary>
    public int Free => Locked(() => Math.Max(0, Total - Held));

    /// <summary>None before the capacity for live streams is measured, because that waits for a worker without any work.</summary>
    public int FreeForIdleWork => LivePixelsPerSecond is null ? 0 : Locked(() => Total - Held - _kept - HeldByIdleWork);

    /// <summary>Free slots that are not kept for a recording.</summary>
    public int FreeForTasks => Locked(() => Total - Held - _kept);

    /// <summary>Slots that no live session has reserved. Tasks can hold them.</summary>
    public int FreeForLive => Locked(() => Total - _live.Sum(session => session.Slots));

    /// <summary>Whether a task that a viewer waits for may exceed the slots. It must not slow a live stream.</summary>
    public bool AllowsExtra => Locked(() => _live.Count + _kept == 0);

    public bool IsIdle => Locked(() => _tasks.Count + _live.Count == 0);

    /// <summary>Completes at the next change of any slot.</summary>
    public Task Changed => _changed.Next;

    private int Held => _tasks.Sum(task => task.Slots) + HeldByLive;

    private int HeldByIdleWork => _idleWork.Sum(task => task.Slots);

    private int HeldByLive => _live.Where(session => session.IsTaken).Sum(session => session.Slots);

    /// <summary>Sets the number of slots that tasks must leave free.</summary>
    public void Keep(int slots)
    {
        if (Locked(() => _kept) != slots) // wakes waiters only for a real change
        {
            Change(() => _kept = slots);
        }
    }

    /// <summary>Holds slots for preemptible work until disposed.</summary>
    /// <param name="priority">Work with priority 10 is preempted last.</param>
    public PoolSlot Begin(int count, int priority, CancellationToken stopping)
    {
        PoolSlot slot = new(this, count, priority, CancellationTokenSource.CreateLinkedTokenSource(stopping));
        var isOver = false;
        Change(() =>
        {
            _tasks.Add(slot);
            isOver = HeldByLive > 0 && Held > Total; // a live session took the slots while the task was being claimed
        });
        if (isOver)
        {
            slot.Preempt();
        }

        return slot;
    }

    /// <summary>Holds slots until disposed, for work that is preempted as soon as anything else takes them.</summary>
    public PoolSlot BeginIdleWork(int count, CancellationToken stopping)
    {
        PoolSlot slot = new(this, count, priority: 0, CancellationTokenSource.CreateLinkedTokenSource(stopping));
        Change(() => _idleWork.Add(slot));
        return slot;
    }

    internal void End(PoolSlot slot) => Change(() => _ = _tasks.Remove(slot) || _idleWork.Remove(slot));

    /// <summary>Reserves slots for a live session until disposed. Tasks can use them until <see cref="LiveSlot.Take"/>.</summary>
    public LiveSlot ReserveForLive(int slots)
    {
        LiveSlot slot = new(this, slots);
        Change(() => _live.Add(slot));
        return slot;
    }

    internal void End(LiveSlot slot) => Change(() => _live.Remove(slot));

    internal void Take(LiveSlot slot)
    {
        List<PoolSlot> preempted = [];
        Change(() =>
        {
            slot.IsTaken = true;
            // Preempted tasks still hold their slots, but are about to release them.
            var running = _tasks.Where(task => !task.Stop.IsCancellationRequested).Reverse().OrderBy(task => task.Priority).ToList();
            var missing = running.Sum(task => task.Slots) + HeldByLive - Total;
            foreach (var task in running)
            {
                if (missing <= 0)
                {
                    break;
                }

                preempted.Add(task);
                missing -= task.Slots;
            }
        });
        preempted.ForEach(task => task.Preempt());
    }

    /// <summary>Runs work that holds a slot. The slot is already acquired, so the next count of free slots includes it.</summary>
    public static Task Run<T>(T slot, Func<T, Task> work)
        where T : IDisposable =>
        Task.Run(
            async () =>
            {
                using (slot)
                {
                    await work(slot);
                }
            },
            CancellationToken.None
        );

    private T Locked<T>(Func<T> read)
    {
        lock (_gate)
        {
            return read();
        }
    }

    private void Change(Action change)
    {
        List<PoolSlot> displaced;
        lock (_gate)
        {
            change();
            var room = Total - Held - _kept;
            displaced = [.. _idleWork.Where(task => !task.Stop.IsCancellationRequested).SkipWhile(task => (room -= task.Slots) >= 0)];
        }

        displaced.ForEach(task => task.Preempt());
        _changed.Set();
    }
}

public sealed class LiveSlot(PoolSlots pool, int slots) : IDisposable
{
    public int Slots => slots;

    internal bool IsTaken { get; set; }

    /// <summary>
    /// Claims the slots when media arrives, and preempts the tasks that use them. Not thread-safe: only the session calls it.
    /// </summary>
    public void Take()
    {
        if (!IsTaken)
        {
            pool.Take(this);
        }
    }

    public void Dispose() => pool.End(this);
}

/// <summary>Slots held by work that a live session can preempt.</summary>
public sealed class PoolSlot(PoolSlots pool, int slots, int priority, CancellationTokenSource stop) : IDisposable
{
    public int Slots => slots;

    public int Priority => priority;

    /// <summary>Cancelled when the worker stops or a live session preempts the work. In both cases the work is released.</summary>
    public CancellationToken Stop { get; } = stop.Token;

    internal void Preempt()
    {
        try
        {
            stop.Cancel();
        }
        catch (ObjectDisposedException)
        {
            // The work has already ended.
        }
    }

    public void Dispose()
    {
        pool.End(this);
        stop.Dispose();
    }
}
