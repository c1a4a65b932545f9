using System.Buffers;
using System.Collections.Concurrent;
using System.Net;
using MimeKit;
using SmtpServer;
using SmtpServer.Authentication;
using SmtpServer.Protocol;
using SmtpServer.Storage;

namespace Testing;

/// <summary>An SMTP server on loopback. It requires a password, and offers no TLS.</summary>
public sealed class MailServer : MessageStore, IAsyncDisposable
{
    private const string Password = "the password of the mail server";

    private readonly CancellationTokenSource _stop = new();
    private readonly ConcurrentDictionary<string, ConcurrentQueue<string>> _links = new(StringComparer.Ordinal);
    private readonly int _port = FreePorts.Tcp();
    private readonly Task _running;

    public MailServer()
    {
        var options = new SmtpServerOptionsBuilder()
            .ServerName("localhost")
            .Endpoint(endpoint => endpoint.Endpoint(new(IPAddress.Loopback, _port)).AllowUnsecureAuthentication().AuthenticationRequired())
            .Build();
        SmtpServer.ComponentModel.ServiceProvider services = new();
        services.Add(this);
        services.Add(new DelegatingUserAuthenticator((string _, string password) => password == Password));
        _running = new SmtpServer.SmtpServer(options, services).StartAsync(_stop.Token);
    }

    public IReadOnlyList<(string Name, string Value)> Settings =>
        [
            ("Mail:Host", "127.0.0.1"),
            ("Mail:Port", $"{_port}"),
            ("Mail:Security", "None"),
            ("Mail:Username", "videos"),
            ("Mail:Password", Password),
            ("Mail:From", "Videos <videos@example.com>"),
        ];

    /// <summary>Refuses mails after reading them, and quotes their link as a spam filter does.</summary>
    public bool Defers { get; set; }

    public ConcurrentQueue<(string Recipient, string Link)> Accepted { get; } = [];

    /// <summary>The subject and the text of the latest mail.</summary>
    public string Last { get; private set; } = "";

    /// <summary>Waits for the next mail to an address, and returns its link.</summary>
    public async Task<string> LinkAsync(string recipient) =>
        (
            await Poll.UntilAsync(
                () => Inbox(recipient).TryDequeue(out var link) ? link : null,
                link => link is not null,
                Timely.Within(30),
                $"a mail to {recipient}"
            )
        )!;

    public override async Task<SmtpResponse> SaveAsync(
        ISessionContext context,
        IMessageTransaction transaction,
        ReadOnlySequence<byte> buffer,
        CancellationToken cancellationToken
    )
    {
        using MemoryStream bytes = new(buffer.ToArray());
        using var message = await MimeMessage.LoadAsync(bytes, cancellationToken);
        var link = message.TextBody!.Split("\n-- ")[0].Split().Single(word => word.StartsWith("http", StringComparison.Ordinal));
        Last = $"{message.Subject}\n{message.TextBody}".ReplaceLineEndings("\n").Trim();
        var recipient = transaction.To.Single();
        var response = Defers ? new(SmtpReplyCode.Aborted, $"Suspicious: {link}") : SmtpResponse.Ok;
        var domain = message.To.Mailboxes.Single().GetAddress(idnEncode: true).Split('@')[^1]; // SmtpServer reads the envelope as ASCII
        Inbox($"{recipient.User}@{domain}").Enqueue(link);
        if (response == SmtpResponse.Ok)
        {
            Accepted.Enqueue(($"{recipient.User}@{domain}", link));
        }

        return response;
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }

    private ConcurrentQueue<string> Inbox(string recipient) => _links.GetOrAdd(recipient, _ => new());
}
