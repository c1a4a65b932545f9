using System.Text.Json;

namespace AppHost.Tests.Releases;

internal static class EndpointShapes
{
    /// <summary>Describes each key of an endpoints.json by its scheme and path, in brackets for a list. Replicas count as one.</summary>
    public static IEnumerable<Promise> Of(string json) =>
        JsonElement
            .Parse(json)
            .EnumerateObject()
            .Select(key => new Promise(Surface.Pattern(@"-\d+$").Replace(key.Name, "-N"), ShapeOf(key.Value)));

    private static string ShapeOf(JsonElement value)
    {
        if (value.ValueKind == JsonValueKind.Array)
        {
            return $"[{string.Join(',', value.EnumerateArray().Select(ShapeOf).Distinct())}]";
        }

        return Surface.Pattern(@"//[\w.]+:\d+").Replace(value.GetString()!, "//HOST:PORT");
    }
}
