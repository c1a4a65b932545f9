using VideoPlatform.Management.Accounts;

if (args is [ResetCommand.Name, .. var arguments])
{
    Environment.ExitCode = await ResetCommand.RunAsync(arguments, CancellationToken.None);
    return;
}

await Upload.Api.UploadApi.Build(args).RunAsync();
