namespace Lifecycle.Contracts.Videos;

/// <summary>Why a READY video gets a new version. An edit cancels an unfinished one, unless that comes later in this list.</summary>
public enum EditKind
{
    /// <summary>The same content with only its smallest rendition.</summary>
    Archive,

    /// <summary>The same content in fewer bytes, made in idle time.</summary>
    Optimize,

    /// <summary>The same frames with the timing that every browser plays, or the renditions that an archive lacks.</summary>
    Repair,

    /// <summary>The same part of the same file is encoded again.</summary>
    Encode,

    /// <summary>The same part of the same file, with or without a correction of its audio.</summary>
    Audio,
    Trim,
    Replace,
}

public static class EditKinds
{
    /// <summary>Reads a stored name. One that a later version has added gives way to an owner's edit.</summary>
    public static EditKind Of(string? name) => Enum.TryParse(name, ignoreCase: true, out EditKind kind) ? kind : EditKind.Encode;
}
