namespace VideoPlatform.AppHost.Running;

/// <summary>
/// Orders the first start in run mode. If all processes start together, each is ready as late as the last, because they share the
/// processor. <c>WaitFor</c> would also apply to later starts, but a crashed process must restart even if others are unavailable.
/// </summary>
internal static class StartOrder
{
    /// <summary>Maximum time for which an unhealthy resource delays others.</summary>
    private static readonly TimeSpan _atMost = TimeSpan.FromSeconds(60);

    /// <summary>Starts all other processes only after these are healthy.</summary>
    public static void StartFirst(this IDistributedApplicationBuilder builder, params string[] first)
    {
        foreach (var other in builder.Resources.Where(resource => RunMode.Runs(resource) && !first.Contains(resource.Name)))
        {
            Array.ForEach(first, each => other.Annotations.Add(new StartsAfterAnnotation(each)));
        }
    }

    public static IResourceBuilder<T> StartsAfter<T>(this IResourceBuilder<T> resource, IResourceBuilder<IResource> other)
        where T : IResource => resource.WithAnnotation(new StartsAfterAnnotation(other.Resource.Name));

    internal static void KeepStartOrder(this IDistributedApplicationBuilder builder) =>
        builder.Eventing.Subscribe<BeforeResourceStartedEvent>(
            async (starting, ct) =>
            {
                var model = starting.Services.GetRequiredService<DistributedApplicationModel>();
                var notifications = starting.Services.GetRequiredService<ResourceNotificationService>();
                var waits = starting.Resource.Annotations.OfType<StartsAfterAnnotation>().ToList();
                waits.ForEach(wait => starting.Resource.Annotations.Remove(wait)); // later starts are restarts
                var others = waits
                    .Select(wait => wait.Name)
                    .Where(name => model.Resources.Where(RunMode.Runs).Any(resource => resource.Name == name))
                    .ToList();
                if (others.Count == 0)
                {
                    return;
                }

                await notifications.PublishUpdateAsync(starting.Resource, now => now with { State = KnownResourceStates.Waiting });
                using CancellationTokenSource within = CancellationTokenSource.CreateLinkedTokenSource(ct);
                within.CancelAfter(_atMost);
                try
                {
                    await Task.WhenAll(
                        others.Select(other =>
                            notifications.WaitForResourceHealthyAsync(other, WaitBehavior.WaitOnResourceUnavailable, within.Token)
                        )
                    );
                }
                catch (OperationCanceledException) when (!ct.IsCancellationRequested)
                {
                    // The resource has waited long enough.
                }
            }
        );

    private sealed record StartsAfterAnnotation(string Name) : IResourceAnnotation;
}
