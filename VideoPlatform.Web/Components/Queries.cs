using Microsoft.AspNetCore.Http.Extensions;
using VideoPlatform.Web.Api;

namespace VideoPlatform.Web.Components;

/// <summary>Filters, sort order and page live in the address, so that it can be shared and the browser's Back works.</summary>
internal static class Queries
{
    /// <returns>The address's query, reduced to the given parameters.</returns>
    public static QueryString QueryOf(this HttpRequest request, params string[] names)
    {
        QueryBuilder query = [];
        foreach (var name in names)
        {
            foreach (var value in request.Query[name].Where(value => value is { Length: > 0 }))
            {
                query.Add(name, value!);
            }
        }

        return query.ToQueryString();
    }

    /// <returns>The fragment of the share link in use, if any. It lacks the proof of the password, which must not be passed on.</returns>
    public static string ShareFragment(this HttpRequest request) =>
        request.Headers.TryGetValue(PlatformApi.ShareHeader, out var link) ? $"#{link.ToString().Split('.')[0]}" : "";

    /// <returns>This page's address with another value for one parameter, from the first page on unless it is the page.</returns>
    public static string QueryWith(this HttpRequest request, string name, string? value)
    {
        QueryBuilder query = [];
        foreach (var (key, values) in request.Query.Where(pair => pair.Key != name && pair.Key != "after"))
        {
            query.Add(key, values.Where(each => each is { Length: > 0 })!);
        }

        if (value is { Length: > 0 })
        {
            query.Add(name, value);
        }

        return $"{request.Path}{query.ToQueryString()}";
    }
}
