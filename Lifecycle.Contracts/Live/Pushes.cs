using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace Lifecycle.Contracts.Live;

/// <summary>Live.Api's order to an ingest to spool a push, in the response that admits its broadcaster (ADR 66).</summary>
/// <param name="Secret">Lets the ingest add to this push, also after the platform's secrets were replaced.</param>
/// <param name="OwnerId">Whose share of the spool it uses. Streams without an account share the empty id.</param>
public sealed record PushTicket(Guid Secret, Guid OwnerId)
{
    public const string Header = "Push-Ticket";

    /// <summary>Names the push in the database and in logs.</summary>
    public Guid Id => new(SHA256.HashData(Secret.ToByteArray()).AsSpan(0, 16));

    public static PushTicket? Parse(string text) =>
        text.Split('_') is [var push, var owner] && Guid.TryParse(push, out var secret) && Guid.TryParse(owner, out var ownerId)
            ? new(secret, ownerId)
            : null;

    public override string ToString() => $"{Secret}_{OwnerId}";
}

/// <summary>An ingest's heartbeat for a push.</summary>
/// <param name="ReceivedMilliseconds">The length of all media that has arrived, whether or not it could be kept.</param>
/// <param name="IsDropping">Whether the spool has no room for what arrives.</param>
/// <param name="HasEnded">Whether the broadcaster has left.</param>
/// <param name="IsFinished">Whether it has ended, and no piece is left to send.</param>
public sealed record PushReport(long ReceivedMilliseconds, bool IsDropping, bool HasEnded, bool IsFinished);

/// <summary>Live.Api's response to a <see cref="PushReport"/>.</summary>
public enum PushVerdict
{
    Continue,

    /// <summary>The broadcast is over. The ingest spools no more, and sends what it has.</summary>
    End,

    /// <summary>A rehearsal is over. The next key frame begins the channel's next broadcast.</summary>
    Move,

    /// <summary>The push is finished, or its stream was taken down or deleted. The ingest deletes what it has.</summary>
    Discard,
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true, RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(PushReport))]
[JsonSerializable(typeof(PushVerdict))]
public sealed partial class PushJson : JsonSerializerContext;
