namespace Live.Ingest.Rtmp;

/// <summary>The parts of a client's command (7.2) that the server uses. Any of its texts can contain a key.</summary>
internal sealed class RtmpCommand
{
    /// <summary>OBS builds its longest command, connect, in 4 KiB.</summary>
    public const int MaxBytes = 8 << 10;

    /// <exception cref="InvalidDataException">The command is malformed or too long.</exception>
    public RtmpCommand(RtmpMessage message)
    {
        var body = message.Body.Span;
        if (body.Length > MaxBytes)
        {
            throw new InvalidDataException($"A command has {body.Length} bytes; the maximum is {MaxBytes}.");
        }

        // An AMF 3 command has AMF 0 values too, after a zero byte.
        AmfReader values = new(message.Type == RtmpType.Amf3Command && body is [0, .. var rest] ? rest : body);
        Name = values.Read() as string ?? throw new InvalidDataException("A command has no name.");
        Transaction = values.Read() as double? ?? 0;
        Application = (values.Read() as Dictionary<string, object?>)?.GetValueOrDefault("app") as string ?? "";
        Argument = values.Read() as string ?? "";
    }

    public string Name { get; }

    /// <summary>The number that the response repeats.</summary>
    public double Transaction { get; }

    /// <summary>In connect: the first part of the URL's path.</summary>
    public string Application { get; }

    /// <summary>In publish and play: the rest of the URL.</summary>
    public string Argument { get; }
}
