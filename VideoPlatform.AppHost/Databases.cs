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
        params IResourceBuilder<PostgresDatabaseResource>[] databases
    )
    {
        var migrations = builder.AddProject<Projects.VideoPlatform_Migrations>("migrations").WithIconName("DatabaseArrowUp");
        return databases.Aggregate(migrations, (step, database) => step.WithReference(database).WaitFor(database));
    }

    /// <summary>Adds a service's access to a database: its own role, with its own password and the rights from grants.sql.</summary>
    /// <param name="service">The role has the same name, with _ instead of -.</param>
    public static DatabaseAccess AddRole(
        this IResourceBuilder<ProjectResource> migrations,
        string service,
        IResourceBuilder<PostgresDatabaseResource> database
    )
    {
        var builder = migrations.ApplicationBuilder;
        var role = service.Replace('-', '_');
        var password = builder.AddSecret($"{service}-database-password", minLength: 22);
        migrations.WithEnvironment($"Roles__{role}", password);
        var server = database.Resource.Parent;
        var connection = ReferenceExpression.Create(
            $"Host={server.Host};Port={server.Port};Username={role};Password={password};Database={database.Resource.DatabaseName}"
        );
        // A run has no resource for it: the dashboard would name every span of Postgres after one of those that have the server's address.
        return new(
            database,
            builder.ExecutionContext.IsRunMode
                ? connection
                : ReferenceExpression.Create($"{builder.AddConnectionString($"{service}-database", connection)}")
        );
    }

    public static IResourceBuilder<ProjectResource> WithDatabase(this IResourceBuilder<ProjectResource> service, DatabaseAccess access) =>
        service.WithEnvironment($"ConnectionStrings__{access.Database.Resource.Name}", access.ConnectionString).WaitFor(access.Database);
}

internal sealed record DatabaseAccess(IResourceBuilder<PostgresDatabaseResource> Database, ReferenceExpression ConnectionString);
