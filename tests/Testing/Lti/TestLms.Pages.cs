using System.Net;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Testing.Lti;

// What a browser sees of the platform.
public sealed partial class TestLms
{
    private const string Storage = """
        <script>
          window.stored = new Map();
          addEventListener('message', ({ source, origin, data: { subject, message_id, key, value } }) => {
            if (subject === 'lti.put_data') stored.set(origin + key, value);
            source.postMessage({ subject: `${subject}.response`, message_id, key, value: stored.get(origin + key) }, origin);
          });
        </script>
        """;

    private const string Resizing = """
        <script>
          addEventListener('message', ({ data }) => {
            if (data.subject === 'lti.frameResize') document.querySelector('[name=tool]').dataset.asked = data.height;
          });
        </script>
        """;

    /// <summary>Blackboard's storage is a frame of its own, which it names only at the login.</summary>
    private string StorageFrame => Dialect == LmsDialect.Blackboard ? "lti_storage_frame" : "_parent";

    /// <summary>Returns the address of a course's page, which launches the tool in a frame.</summary>
    public string PageOf(JsonObject claims, bool hasStorage = true) =>
        $"{Issuer}/course?hasStorage={hasStorage}&claims={Uri.EscapeDataString(claims.ToJsonString())}";

    private static IResult Post(string before, string to, string target, params (string Name, string Value)[] fields) =>
        Results.Content(
            $"<!doctype html><meta charset=utf-8>{before}<form method=post action='{to}' target={target}>"
                + string.Concat(fields.Select(each => $"<input type=hidden name={each.Name} value='{WebUtility.HtmlEncode(each.Value)}'>"))
                + "</form><script>document.forms[0].submit()</script>",
            "text/html"
        );

    private void MapPages()
    {
        _app.MapGet("/course", (bool hasStorage, string claims) =>
            Post(
                $"{Resizing}{(hasStorage && StorageFrame == "_parent" ? Storage : "")}"
                    + "<iframe name=tool width=760 height=520 allow='autoplay *; fullscreen *'></iframe>"
                    + (
                        StorageFrame == "_parent"
                            ? ""
                            : $"<iframe name={StorageFrame} hidden srcdoc='{WebUtility.HtmlEncode(Storage)}'></iframe>"
                    ),
                $"{new Uri(ToolKeys, "/lti/login")}",
                "tool",
                ("iss", Issuer),
                ("client_id", ClientId),
                ("login_hint", "a person"),
                ("lti_message_hint", claims),
                ("lti_storage_target", hasStorage ? StorageFrame : "")
            )
        );
        _app.MapGet("/auth", (HttpRequest request, string state, string nonce) =>
        {
            var claims = JsonNode.Parse($"{request.Query["lti_message_hint"]}")!.AsObject();
            claims["nonce"] = nonce;
            return Post("", $"{request.Query["redirect_uri"]}", "_self", ("state", state), ("id_token", Sign(claims)));
        });
        _app.MapPost("/return", async (HttpRequest request) => await AcceptLinkAsync($"{(await request.ReadFormAsync(Ct))["JWT"]}"));
    }
}
