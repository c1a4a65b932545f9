using Lifecycle.Store.Edge;
using Lifecycle.Store.Jobs;
using Lifecycle.Store.Playback;
using VideoPlatform.Management.Accounts;
using VideoPlatform.Management.Accounts.SecondFactors;
using VideoPlatform.Management.Analytics;
using VideoPlatform.Management.Archiving;
using VideoPlatform.Management.AudioDescriptions;
using VideoPlatform.Management.Audit;
using VideoPlatform.Management.Authors;
using VideoPlatform.Management.Branding;
using VideoPlatform.Management.Captions;
using VideoPlatform.Management.Courses;
using VideoPlatform.Management.Downloads;
using VideoPlatform.Management.Editing;
using VideoPlatform.Management.Events;
using VideoPlatform.Management.Groups;
using VideoPlatform.Management.Jobs;
using VideoPlatform.Management.Languages;
using VideoPlatform.Management.Limiting;
using VideoPlatform.Management.Lti;
using VideoPlatform.Management.Moderation;
using VideoPlatform.Management.Monitoring;
using VideoPlatform.Management.Offers;
using VideoPlatform.Management.PersonalData;
using VideoPlatform.Management.Playback;
using VideoPlatform.Management.Playlists;
using VideoPlatform.Management.Progress;
using VideoPlatform.Management.Recordings;
using VideoPlatform.Management.Retention;
using VideoPlatform.Management.Setup;
using VideoPlatform.Management.Sharing;
using VideoPlatform.Management.Slides;
using VideoPlatform.Management.Sso;
using VideoPlatform.Management.Trash;
using VideoPlatform.Management.Usage;
using VideoPlatform.Management.Videos;
using VideoPlatform.Management.Webhooks;
using VideoPlatform.Management.YearEnd;

namespace VideoPlatform.Management;

/// <summary>Composes everything of the Transcoding API except uploads.</summary>
public static class ManagementApi
{
    public static IServiceCollection AddManagement(this IServiceCollection services)
    {
        services.AddVideoStore().AddEdgeStore().AddPlaybackStore().AddJobStore().AddMonitoringStore();
        services.AddCaptions();
        services.AddAudioDescriptions().AddSlides();
        services.AddGroups().AddOffers();
        services.AddLti();
        services.AddEditing().AddInterruptedRecordings();
        services.AddTrash().AddArchiving().AddRetention().AddYearEnd().AddPersonalData();
        services.AddModeration().AddUsage().AddAudit().AddSite().AddSetup();
        services.AddSingleton<SharedVideos>().AddChapters().AddAuthors().AddLanguages().AddPlaylists().AddShareLinks().AddGrants();
        services.AddBodies(AccountJson.Default, VideoJson.Default, PlaybackBodyJson.Default, JobBodyJson.Default, WebhookBodyJson.Default);
        return services
            .AddBodies(TotpJson.Default)
            .AddAccounts()
            .AddSso()
            .AddLimits()
            .AddAccountEvents()
            .AddVideoDeletion()
            .AddVideos()
            .AddJobs()
            .AddDownloads()
            .AddAnalytics()
            .AddCourses()
            .AddProgress()
            .AddWebhooks()
            .AddMonitoring();
    }

    /// <summary>Reads and writes JSON as in the Transcoding API. Members in camelCase set their names explicitly.</summary>
    public static IServiceCollection AddBodies(this IServiceCollection services, params JsonSerializerContext[] bodies) =>
        services.ConfigureHttpJsonOptions(json =>
        {
            json.SerializerOptions.PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower;
            json.SerializerOptions.DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull;
            Array.ForEach(bodies, context => json.SerializerOptions.TypeInfoResolverChain.Insert(0, context));
        });

    public static void MapManagement(this IEndpointRouteBuilder routes)
    {
        routes.MapAccounts(SsoRoutes.MapSso);
        routes.MapGroups();
        routes.MapOffers();
        routes.MapVideos();
        routes.MapEditing();
        routes.MapInterruptedRecordings();
        routes.MapPublicVideos();
        routes.MapCaptions();
        routes.MapAudioDescriptions();
        routes.MapPrivatePlayback();
        routes.MapChapters();
        routes.MapSlides();
        routes.MapPlaylists();
        routes.MapShareLinks();
        routes.MapGrants();
        routes.MapAuthors();
        routes.MapLanguages();
        routes.MapCourses();
        routes.MapProgress();
        routes.MapJobs();
        routes.MapModeration();
        routes.MapTrash();
        routes.MapArchiving();
        routes.MapRetention();
        routes.MapYearEnd();
        routes.MapPersonalData();
        routes.MapUsage();
        routes.MapDownloads();
        routes.MapAnalytics();
        routes.MapAudit();
        routes.MapWebhooks();
        routes.MapLti();
        routes.MapMonitoring();
        routes.MapTestMail();
        routes.MapInvitationBatch();
        routes.MapSite();
        routes.MapSetup();
        routes.MapAccountEvents();
    }
}
