namespace Lifecycle.Store.Database;

/// <summary>Defines the work that runs only in slots that nothing else wants. It is no backlog, and counts in no owner's share.</summary>
internal static class IdleWork
{
    /// <summary>SQL: the owner of its tasks. It has no row in <c>turns</c>, so fair queueing neither finds nor charges them.</summary>
    public const string Owner = "'idle'";

    /// <summary>SQL: whether job <c>j</c> is other work.</summary>
    public const string IsOtherJob = "j.edit is distinct from 'optimize'";
}
