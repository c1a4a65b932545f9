using VideoPlatform.AppHost.State;

namespace VideoPlatform.AppHost;

internal static class Databases
{
    /// <summary>
    /// Adds the step that migrates <paramref name="databases"/> and grants each service's role its rights. Nothing waits for its end:
    /// services start in parallel and accept no work before their schema exists.
    /// </summary>
    public static IResourceBuilder<ProjectResource> AddMigrations(
        this IDistributedApplicationBuilder builder,
        params DatabaseAddress[] databases
    )
    {
        var migrations = builder.AddProgram<Projects.VideoPlatform_Migrations>("migrations").WithIconName("DatabaseArrowUp");
        return databases.Aggregate(migrations, (step, database) => step.WithReference(database.Owner).WaitFor(database.Owner));
    }

    /// <summary>Adds a service's access to a database: its own role, with its own password and the rights from grants.sql.</summary>
    /// <param name="service">The role has the same name, with _ instead of -.</param>
    public static DatabaseAccess AddRole(this IResourceBuilder<ProjectResource> migrations, string service, DatabaseAddress database)
    {
        var builder = migrations.ApplicationBuilder;
        var role = service.Replace('-', '_');
        var password = builder.AddSecret($"{service}-database-password", minLength: 22);
        migrations.WithEnvironment($"Roles__{role}", password);
        var connection = ReferenceExpression.Create($"{database.Server};Username={role};Password={password};Database={database.Name}");
        // A run has no resource for it: the dashboard would name every span of Postgres after one of those that have the server's address.
        return new(
            database,
            builder.ExecutionContext.IsRunMode
                ? connection
                : ReferenceExpression.Create($"{builder.AddConnectionString($"{service}-database", connection)}")
        );
    }

    public static IResourceBuilder<ProjectResource> WithDatabase(this IResourceBuilder<ProjectResource> service, DatabaseAccess access) =>
        service.WithEnvironment($"ConnectionStrings__{access.Database.Name}", access.ConnectionString).WaitFor(access.Database.Owner);
}

/// <param name="Owner">The database, with its owner's connection string.</param>
/// <param name="Server">A connection string without an account and a database.</param>
internal sealed record DatabaseAddress(IResourceBuilder<IResourceWithConnectionString> Owner, ReferenceExpression Server)
{
    public string Name => Owner.Resource.Name;
}

internal sealed record DatabaseAccess(DatabaseAddress Database, ReferenceExpression ConnectionString);
