namespace Processing.Worker.Pool;

/// <summary>Why a worker accepts no work.</summary>
/// <param name="Reason">Shown by <c>/health</c>, which needs no account, so it names no path, address or version.</param>
/// <param name="Detail">For the log.</param>
public sealed record WorkerFault(string Reason, string Detail = "")
{
    public static WorkerFault Unchecked { get; } = new("it has not been checked yet");

    public static WorkerFault Draining { get; } = new("it is being drained");

    /// <summary>Whether an operator has to repair something.</summary>
    public bool IsDefect => this != Unchecked && this != Draining;
}
