using System.Diagnostics;
using System.Net.Http.Json;
using System.Text.Json;
using VideoPlatform.AppHost.Servers;
using VideoPlatform.AppHost.State;

namespace VideoPlatform.AppHost.Running;

/// <summary>Adds an operator's commands for a local platform to the gateway in the dashboard.</summary>
internal static class PlatformCommands
{
    public const string LoadSample = "load-sample";
    public const string ReplayDeadLetters = "replay-dead-letters";
    public const string DeleteAllData = "delete-all-data";

    private const int SampleSeconds = 10;

    private static readonly TimeSpan _readyWithin = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan _pollInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>In run mode, adds the commands and the first admin, in whose name they run.</summary>
    public static void AddPlatformCommands(this IDistributedApplicationBuilder builder)
    {
        var email = builder.Configuration["Accounts:AdminEmail"] ?? "admin@localhost";
        var password = builder.AddSecret("admin-password", minLength: 22);
        // Commands and services must use the same admin, also if the password is already configured.
        var known = builder.Configuration["Accounts:AdminPassword"];
        foreach (
            var replica in builder
                .Resources.OfType<ProjectResource>()
                .Where(resource => resource.Name.StartsWith("upload-api", StringComparison.Ordinal) && known is null)
        )
        {
            builder
                .CreateResourceBuilder(replica)
                .WithEnvironment("Accounts__AdminEmail", email)
                .WithEnvironment("Accounts__AdminPassword", password);
        }

        if (builder.Resources.FirstOrDefault(resource => resource.Name == "gateway") is not IResourceWithEndpoints resource)
        {
            return;
        }

        var gateway = builder.CreateResourceBuilder(resource);
        async Task<HttpClient> AdminAsync(CancellationToken ct)
        {
            HttpClient client = new() { BaseAddress = new(gateway.GetEndpoint("http").Url) };
            using var login = await client.PostAsJsonAsync(
                "/api/v1/auth/login",
                new { email, password = known ?? await password.Resource.GetValueAsync(ct) },
                ct
            );
            login.EnsureSuccessStatusCode();
            client.DefaultRequestHeaders.Authorization = new(
                "Bearer",
                (await login.Content.ReadFromJsonAsync<JsonElement>(ct)).GetProperty("token").GetString()
            );
            return client;
        }

        gateway
            .WithCommand(
                LoadSample,
                "Load a sample video",
                async context =>
                {
                    using var admin = await AdminAsync(context.CancellationToken);
                    return await LoadSampleAsync(admin, context.CancellationToken);
                },
                new()
                {
                    IconName = "VideoAdd",
                    IsHighlighted = true,
                    Description = $"Uploads {SampleSeconds} seconds of a test picture and shows its link once it can be watched.",
                }
            )
            .WithCommand(
                ReplayDeadLetters,
                "Replay dead letters",
                async context =>
                {
                    using var admin = await AdminAsync(context.CancellationToken);
                    return CommandResults.Success($"{await ReplayAsync(admin, context.CancellationToken)} failed jobs were started again.");
                },
                new()
                {
                    IconName = "ArrowRepeatAll",
                    Description = "Retries every job in the dead letter queue.",
                    ConfirmationMessage = "Retry all jobs in the dead letter queue?",
                }
            );
        if (builder.RunsProcesses())
        {
            gateway.WithCommand(
                DeleteAllData,
                "Delete all data",
                context => DeleteAllAsync(builder, context),
                new()
                {
                    IconName = "Delete",
                    Description = "Stops everything, deletes every video, account and setting, and starts again.",
                    ConfirmationMessage = "Delete every video and account of this platform? This cannot be undone.",
                }
            );
        }
    }

    private static async Task<ExecuteCommandResult> LoadSampleAsync(HttpClient admin, CancellationToken ct)
    {
        var file = Path.Combine(Path.GetTempPath(), $"sample-{Guid.NewGuid():N}.mp4");
        try
        {
            using (
                var ffmpeg = Process.Start(
                    "ffmpeg",
                    [
                        "-nostdin",
                        "-v",
                        "error",
                        "-f",
                        "lavfi",
                        "-i",
                        $"testsrc2=s=1280x720:r=25:d={SampleSeconds}",
                        "-f",
                        "lavfi",
                        "-i",
                        $"sine=440:d={SampleSeconds}",
                        file,
                    ]
                )
            )
            {
                await ffmpeg.WaitForExitAsync(ct);
            }

            await using var content = File.OpenRead(file);
            using MultipartFormDataContent form = new() { { new StreamContent(content), "file", "sample.mp4" } };
            using var uploaded = await admin.PostAsync("/upload", form, ct);
            uploaded.EnsureSuccessStatusCode();
            var video = (await uploaded.Content.ReadFromJsonAsync<JsonElement>(ct)).GetProperty("videoId").GetGuid();
            var begun = TimeProvider.System.GetTimestamp();
            while (TimeProvider.System.GetElapsedTime(begun) < _readyWithin)
            {
                var state = (await admin.GetFromJsonAsync<JsonElement>($"/video/{video}/status", ct)).GetProperty("state").GetString();
                if (state == "READY")
                {
                    var link = new Uri(admin.BaseAddress!, $"/stream/{video}/manifest");
                    return CommandResults.Success(
                        "The sample video is ready.",
                        $"Play it with `ffplay {link}`, VLC or Safari: [{link}]({link})",
                        CommandResultFormat.Markdown,
                        displayImmediately: true
                    );
                }

                if (state == "FAILED")
                {
                    return CommandResults.Failure(
                        $"The sample was uploaded, but its processing failed: GET /video/{video}/status says why."
                    );
                }

                await Task.Delay(_pollInterval, TimeProvider.System, ct);
            }

            return CommandResults.Failure(
                $"The sample was uploaded but is not ready after {_readyWithin.TotalMinutes:0} minutes. "
                    + $"Are workers running? GET /video/{video}/status shows its progress."
            );
        }
        finally
        {
            File.Delete(file);
        }
    }

    private static async Task<int> ReplayAsync(HttpClient admin, CancellationToken ct)
    {
        var replayed = 0;
        for (var after = ""; after is not null; )
        {
            var page = await admin.GetFromJsonAsync<JsonElement>($"/api/v1/dlq?limit=100{after}", ct);
            foreach (var entry in page.GetProperty("entries").EnumerateArray())
            {
                using var retried = await admin.PostAsync($"/api/v1/dlq/{entry.GetProperty("id").GetString()}/retry", null, ct);
                replayed += retried.IsSuccessStatusCode ? 1 : 0; // 404: its owner has already retried it
            }

            after = page.TryGetProperty("next", out var next) ? $"&after={next.GetString()}" : null;
        }

        return replayed;
    }

    private static async Task<ExecuteCommandResult> DeleteAllAsync(IDistributedApplicationBuilder builder, ExecuteCommandContext context)
    {
        if (builder.HasExternalStore())
        {
            return CommandResults.Failure("A store is on your own server, which this command does not empty. Nothing was deleted.");
        }

        var commands = context.Services.GetRequiredService<ResourceCommandService>();
        var notifications = context.Services.GetRequiredService<ResourceNotificationService>();
        var ct = context.CancellationToken;
        string[] all =
        [
            .. builder
                .Resources.Where(resource => resource is ServerProcess || (resource is ProjectResource && RunMode.Runs(resource)))
                .Select(resource => resource.Name),
        ];
        await Task.WhenAll(
            all.Select(async name =>
            {
                await commands.ExecuteCommandAsync(name, KnownResourceCommands.StopCommand, ct);
                await notifications.WaitForResourceAsync(name, KnownResourceStates.TerminalStates, ct);
            })
        );
        foreach (var folder in all.Select(name => StateFolder.DataOf(builder, name)).Where(Directory.Exists))
        {
            Directory.Delete(folder, recursive: true);
            Directory.CreateDirectory(folder);
        }

        // The stores start first, because a service that starts gives up if its database has ended.
        string[] steps =
        [
            .. builder.Resources.OfType<ProjectResource>().Where(resource => !RunMode.Runs(resource)).Select(resource => resource.Name),
        ];
        string[] stores = [.. builder.Resources.OfType<ConnectedServerProcess>().Select(store => store.Name), "minio"];
        foreach (var batch in (string[][])[stores, [.. steps, .. all.Except(stores)]])
        {
            var started = await Task.WhenAll(
                batch.Select(name => commands.ExecuteCommandAsync(name, KnownResourceCommands.StartCommand, ct))
            );
            if (started.FirstOrDefault(result => !result.Success) is { } failed)
            {
                return failed;
            }

            foreach (var database in builder.Resources.OfType<PostgresDatabaseResource>())
            {
                await notifications.WaitForResourceAsync(database.Name, KnownResourceStates.Running, ct);
            }
        }

        return CommandResults.Success("All data was deleted. The platform is starting again.");
    }
}
