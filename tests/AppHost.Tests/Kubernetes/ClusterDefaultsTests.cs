using System.Net.Http.Json;
using AppHost.Tests.Deployments;

namespace AppHost.Tests.Kubernetes;

[Trait("Category", "Cluster")]
public sealed class ClusterDefaultsTests
{
    /// <summary>Only what this cluster needs: its images, a way in, and few enough cores.</summary>
    private const string Options =
        $"{RenderedChart.Folder} --wait --timeout 15m --set images.tag=test,images.pullPolicy=Never,serviceDefaults.replicas=1 "
        + "--set=services.gateway.service.{type=NodePort,nodePort=30080}";

    [Fact]
    public async Task A_default_installation_is_by_invitation_and_its_data_opens_after_a_reinstallation_as_external_stores()
    {
        var password = await Cluster.RunAsync(
            $$"""
            cluster uninstall
            helm install video {{Options}} >&2
            curl -sf --retry 6 --retry-all-errors $gateway/health >&2
            kubectl get secret video-secrets -o jsonpath='{.data.ADMIN_PASSWORD}' | base64 -d
            """
        );
        using var client = LocalClient.Create(Cluster.Gateway);
        using var refused = await client.PostAsJsonAsync("/api/v1/auth/register", new { email = "a@example.com", password }, Ct);
        await refused.ProblemAsync(403, "registration-closed");
        var login = await client.PostForJsonAsync("/api/v1/auth/login", new { email = "admin@localhost", password });
        using PlatformAccount admin = new(Cluster.Gateway, login.GetProperty("api_key").GetString()!);
        var clip = await Smoke.ClipAsync();
        var video = await admin.UploadAsync(new ByteArrayContent(clip));
        await admin.PlayAsync(video, Smoke.Within);

        await Cluster.RunAsync(
            $$"""
            helm uninstall video --wait
            helm install video {{Options}} --set serviceDefaults.replicas=0,services.gateway.service.nodePort=30081
            kubectl get secret video-secrets -o json | jq '.metadata = { name: "ours" } | .stringData = (.data | map_values(@base64d) | {
              POSTGRES_SERVER: "Host=video-postgres",
              POSTGRES_ACCOUNT: "Username=postgres;Password=\(.POSTGRES_PASSWORD)",
              MESSAGING_CONNECTION: "amqp://guest:\(.MESSAGING_PASSWORD)@video-messaging",
              STORAGE_CONNECTION: "Endpoint=http://video-minio:9000;AccessKey=\(.STORAGE_ACCESS_KEY);SecretKey=\(.STORAGE_SECRET_KEY)"
            })' | kubectl create -f -
            helm install other {{Options}} --set existingSecret=ours --set=stores.{postgres,messaging,minio}.external=true
            helm test other
            """
        );
        await admin.PlayAsync(video, Smoke.Within);
        await admin.PlayAsync(await admin.UploadAsync(new ByteArrayContent(clip)), Smoke.Within);
        await Cluster.RunAsync("cluster uninstall");
    }
}
