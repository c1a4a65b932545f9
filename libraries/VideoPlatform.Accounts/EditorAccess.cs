using Lifecycle.Contracts.Access;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using VideoPlatform.ServiceDefaults;

namespace VideoPlatform.Accounts;

/// <summary>A route of a video, playlist or channel is for its owner and admins, unless it is marked for editors too.</summary>
public static class EditorAccess
{
    public const string OwnerOnly = "Only the owner or an admin can do this.";

    private static readonly object _allowed = new();

    public static TBuilder AllowEditors<TBuilder>(this TBuilder routes)
        where TBuilder : IEndpointConventionBuilder => routes.WithMetadata(_allowed);

    public static AccessAction RequiredAction(this HttpContext context) =>
        context.GetEndpoint()?.Metadata.Contains(_allowed) == true ? AccessAction.Edit : AccessAction.Manage;

    /// <param name="unknown">The problem for a resource that does not exist.</param>
    /// <returns>Null if the caller may do it. Otherwise 403 for an editor, and <paramref name="unknown"/> for others.</returns>
    public static ProblemResult? Refuse(this Principal caller, AccessAction action, AccessResource resource, Problem unknown) =>
        caller.May(action, resource) ? null
        : caller.May(AccessAction.Edit, resource) ? Problems.Forbidden.ToResult(OwnerOnly)
        : unknown.ToResult();
}
