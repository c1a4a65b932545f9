namespace Lifecycle.Contracts.Videos;

/// <summary>Why a READY video gets a new version. An edit cancels an unfinished one, unless that comes later in this list.</summary>
public enum EditKind
{
    /// <summary>The same content in fewer bytes, made in idle time.</summary>
    Optimize,

    /// <summary>The same part of the same file is encoded again.</summary>
    Encode,
    Trim,
    Replace,
}
