using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Playback;
using Lifecycle.Store.Trash;

namespace Lifecycle.Store.Live;

public static class LiveStoreServices
{
    /// <summary>Adds what viewers need.</summary>
    public static IServiceCollection AddLiveCatalogue(this IServiceCollection services)
    {
        if (services.All(service => service.ServiceType != typeof(LiveCatalogue)))
        {
            services.AddOptions<StreamOptions>().BindConfiguration(StreamOptions.Section).ValidateDataAnnotations().ValidateOnStart();
        }

        return services.AddLifecycleDatabase().AddStore<LiveCatalogue>().AddStore<LiveAudience>();
    }

    /// <summary>Adds the requests for streams and their workflow.</summary>
    public static IServiceCollection AddStreamStore(this IServiceCollection services) =>
        services
            .AddLiveCatalogue()
            .AddVideoIndex()
            .AddStore<TrashCan>()
            .AddStore<StreamTransitions>()
            .AddStore<StreamStore>()
            .AddStore<StreamUpdates>()
            .AddStore<IngestPresence>()
            .AddStore<GrantedRoles>()
            .AddStore<ChannelStore>()
            .AddStore<ChannelBroadcasts>()
            .AddStore<UnattendedBroadcasts>()
            .AddStore<WorkflowStore>();

    /// <summary>Adds what encodes streams.</summary>
    public static IServiceCollection AddLiveStore(this IServiceCollection services) =>
        services
            .AddLiveCatalogue()
            .AddVideoIndex()
            .AddObjectStore()
            .AddStore<StreamTransitions>()
            .AddStore<PlayKeys>()
            .AddStore<LiveSessionQueue>()
            .AddStore<LiveSegments>()
            .AddStore<LiveRecordings>()
            .AddStore<LiveStreamCleanup>();
}
