namespace Lifecycle.Contracts.Live;

/// <summary>Why a broadcaster is not admitted.</summary>
public enum PublishRefusal
{
    /// <summary>Live.Api has not decided: it is unavailable or too slow, or does not trust the ingest.</summary>
    Unavailable,
    WrongKey,
    NotOpen,

    /// <summary>The channel can begin no broadcast. Its <c>refusal</c> has the reason.</summary>
    ChannelRefused,
    NoSlot,
    PublishedElsewhere,
    TooManyPushes,
}

/// <summary>Names the <see cref="PublishRefusal"/> in Live.Api's 403.</summary>
public static class RefusalHeader
{
    public const string Name = "X-Refusal";
}
