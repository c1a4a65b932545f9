using System.Net;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Net.WebSockets;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using VideoPlatform.ServiceDefaults;

namespace AppHost.Tests;

/// <summary>Tests the rules at the top of VideoPlatform.AppHost/gateway.conf.template, one by one.</summary>
public sealed class GatewayTests(GatewayFixture gateway) : IClassFixture<GatewayFixture>
{
    [Fact]
    public async Task A_get_that_breaks_on_one_replica_is_answered_by_the_other()
    {
        gateway.Handler = (_, context) =>
        {
            if (gateway.Seen.Count(s => s.Request == $"GET {context.Request.Path}") == 1)
            {
                context.Abort();
            }
            return context.Response.WriteAsync("answer", Ct);
        };
        Assert.Equal("answer", await gateway.Http.GetStringAsync("/stream/broken/manifest", Ct));
        Assert.Equal(2, gateway.Seen.Count(s => s.Request == "GET /stream/broken/manifest"));
    }

    /// <summary>Clients of the V-Stack API read <c>detail</c>. The port must expose no other routes.</summary>
    [Fact]
    public async Task The_uploader_s_port_has_its_routes_alone_and_says_no_in_the_specification_s_words()
    {
        gateway.Handler = (_, context) =>
        {
            if (context.Request.Path == "/upload/status/away")
            {
                context.Abort();
            }
            return context.Response.WriteAsync($"{context.Request.Headers["X-Forwarded-For"]} {context.Request.Headers["Forwarded"]}", Ct);
        };
        using HttpRequestMessage status = new(HttpMethod.Get, "/upload/status/1");
        status.Headers.Add("X-Forwarded-For", "203.0.113.9");
        status.Headers.Add("Forwarded", "for=203.0.113.9");
        using var passed = await gateway.Uploader.SendAsync(status, Ct);
        Assert.Equal("127.0.0.1", (await passed.Content.ReadAsStringAsync(Ct)).Trim());
        await gateway.Uploader.GetStringAsync("/health", Ct);
        Assert.Contains(gateway.Seen, seen => seen.Request == "GET /upload/health");
        foreach (
            var (path, code) in ((string, HttpStatusCode)[])
                [
                    ("/api/v1/jobs", HttpStatusCode.NotFound),
                    ("/uploads", HttpStatusCode.NotFound),
                    ("/upload/status/away", HttpStatusCode.ServiceUnavailable),
                ]
        )
        {
            using var refused = await gateway.Uploader.GetAsync(path, Ct);
            Assert.Equal((code, "application/json"), (refused.StatusCode, refused.Content.Headers.ContentType?.MediaType));
            Assert.NotNull((await refused.Content.ReadFromJsonAsync<JsonElement>(Ct)).GetProperty("detail").GetString());
            Assert.Equal(code == HttpStatusCode.ServiceUnavailable, refused.Headers.RetryAfter is not null);
            Assert.DoesNotContain('/', refused.Headers.Server.ToString());
        }
    }

    [Fact]
    public async Task A_post_that_has_reached_a_replica_is_never_sent_to_another()
    {
        gateway.Handler = (_, context) =>
        {
            context.Abort();
            return Task.CompletedTask;
        };
        using var response = await gateway.Http.PostAsync("/upload", new ByteArrayContent(new byte[100_000]), Ct);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, response.StatusCode);
        Assert.Equal("application/problem+json", response.Content.Headers.ContentType?.MediaType);
        Assert.NotNull(response.Headers.RetryAfter);
        Assert.Single(gateway.Seen, s => s.Request == "POST /upload");
    }

    [Fact]
    public async Task A_body_streams_through_before_it_has_ended()
    {
        var firstBytes = new TaskCompletionSource();
        gateway.Handler = async (_, context) =>
        {
            var buffer = new byte[1024];
            var total = await context.Request.Body.ReadAsync(buffer, Ct);
            firstBytes.SetResult();
            while (await context.Request.Body.ReadAsync(buffer, Ct) is > 0 and var count)
            {
                total += count;
            }
            await context.Response.WriteAsync(total.ToString(), Ct);
        };
        using var content = new PushContent(async stream =>
        {
            await stream.WriteAsync("begin"u8.ToArray(), Ct);
            await stream.FlushAsync(Ct);
            await firstBytes.Task.WaitAsync(TimeSpan.FromSeconds(10), Ct);
            await stream.WriteAsync("end"u8.ToArray(), Ct);
        });
        using var response = await gateway.Http.PutAsync("/files/one", content, Ct);
        Assert.Equal("8", await response.Content.ReadAsStringAsync(Ct));
    }

    [Fact]
    public async Task What_a_client_says_of_itself_is_replaced()
    {
        gateway.Handler = (_, context) =>
            context.Response.WriteAsJsonAsync(
                context
                    .Request.Headers.Where(h =>
                        h.Key.StartsWith("X-Forwarded", StringComparison.Ordinal) || h.Key is "Forwarded" or "X-Request-Id"
                    )
                    .ToDictionary(h => h.Key, h => h.Value.ToString(), StringComparer.Ordinal),
                Ct
            );
        using var request = new HttpRequestMessage(HttpMethod.Get, "/api/v1/me");
        foreach (var header in (string[])["X-Forwarded-For", "X-Forwarded-Proto", "X-Forwarded-Host", "Forwarded", "X-Request-Id"])
        {
            request.Headers.TryAddWithoutValidation(header, "forged");
        }
        using var response = await gateway.Http.SendAsync(request, Ct);
        var seen = (await response.Content.ReadFromJsonAsync<Dictionary<string, string>>(Ct))!;
        Assert.Equal("127.0.0.1", seen["X-Forwarded-For"]);
        Assert.Equal("http", seen["X-Forwarded-Proto"]);
        Assert.Equal(gateway.Http.BaseAddress!.Authority, seen["X-Forwarded-Host"]);
        Assert.Equal(response.Headers.GetValues("X-Request-Id").Single(), seen["X-Request-Id"]);
        Assert.DoesNotContain("forged", seen.Values);
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_cached_segment_serves_ranges_and_a_deletion_is_seen_after_its_time()
    {
        var body = Enumerable.Range(0, 200_000).Select(i => (byte)i).ToArray();
        var deleted = false;
        gateway.Handler = async (_, context) =>
        {
            context.Response.StatusCode = deleted ? 404 : 200;
            context.Response.Headers.CacheControl = deleted ? "no-store" : "public, max-age=31536000, immutable";
            if (deleted)
            {
                return;
            }
            context.Response.Headers.AcceptRanges = "bytes"; // nginx serves ranges of a cached answer only with this header
            context.Response.ContentLength = body.Length;
            context.Response.Headers.ETag = "\"v1\"";
            context.Response.Headers["X-Accel-Expires"] = "5";
            await context.Response.Body.WriteAsync(body, Ct);
        };
        const string Path = "/stream/v/segment/s";
        Assert.Equal(body, await gateway.Http.GetByteArrayAsync(Path, Ct));
        using var ranged = new HttpRequestMessage(HttpMethod.Get, Path) { Headers = { Range = new RangeHeaderValue(1000, 1009) } };
        using var part = await gateway.Http.SendAsync(ranged, Ct);
        Assert.Equal(HttpStatusCode.PartialContent, part.StatusCode);
        Assert.Equal(body[1000..1010], await part.Content.ReadAsByteArrayAsync(Ct));
        Assert.Equal("HIT", part.Headers.GetValues("X-Cache-Status").Single());
        Assert.Single(gateway.Seen, s => s.Request == "GET " + Path);
        deleted = true;
        await Poll.UntilAsync(
            async () => (await gateway.Http.GetAsync(Path, Ct)).StatusCode,
            status => status == HttpStatusCode.NotFound,
            Timely.Within(6),
            "the deletion"
        );
    }

    [Theory]
    [InlineData("/stream/c0ffee00-0000-4000-8000-00000000cafe/segment/v1-480p-00000.m4s", 1)]
    [InlineData("/stream/My-Show/segment/v1-480p-00000.m4s", 1)]
    [InlineData("/stream/%4dine/segment/v1-480p-00000.m4s", 1)]
    [InlineData("/stream/C0FFEE00-0000-4000-8000-00000000CAFE/segment/v1-480p-00000.m4s", 2)]
    [InlineData("/stream/c0ffee00-0000-4000-8000-00000000beef/segment/V1-480p-00000.m4s", 2)]
    [InlineData("/stream/c0ffee00-0000-4000-8000-00000000beef/segment/v1-480p-00000.m4s/", 2)]
    public async Task Only_addresses_as_playlists_spell_them_are_kept(string path, int asked)
    {
        var seen = 0;
        gateway.Handler = (_, context) =>
        {
            Interlocked.Increment(ref seen);
            context.Response.Headers["X-Accel-Expires"] = "60";
            return context.Response.WriteAsync("segment", Ct);
        };
        Assert.Equal("segment", await gateway.Http.GetStringAsync(path, Ct));
        Assert.Equal("segment", await gateway.Http.GetStringAsync(path, Ct));
        Assert.Equal(asked, seen);
    }

    [Fact]
    public async Task The_segments_of_a_track_go_to_one_replica_until_it_fails_and_tracks_are_spread()
    {
        var failing = -1;
        gateway.Handler = (replica, context) =>
        {
            context.Response.StatusCode = replica == failing ? 503 : 200;
            return context.Response.WriteAsync($"{replica}", Ct);
        };
        HashSet<string> used = [];
        for (var i = 0; i < 40; i++)
        {
            used.Add(await ReplicaOfAsync($"/stream/{Guid.NewGuid()}/segment/v1-480p"));
        }

        Assert.Equal(2, used.Count);
        failing = 0;
        for (var i = 0; i < 20; i++)
        {
            Assert.Equal("1", await ReplicaOfAsync($"/stream/{Guid.NewGuid()}/segment/v1-480p"));
        }

        async Task<string> ReplicaOfAsync(string track)
        {
            string[] ends = ["init.mp4", "00000.m4s", "00001.m4s"];
            return Assert.Single((await Task.WhenAll(ends.Select(end => gateway.Http.GetStringAsync($"{track}-{end}", Ct)))).Distinct());
        }
    }

    /// <summary>The answers are kept, so that a wrong cache key gives a wrong answer.</summary>
    [Fact]
    public async Task Only_playlists_are_kept_twice_for_players_that_ask_before_the_video_is_ready_and_for_others()
    {
        var video = $"/stream/{Guid.NewGuid()}/";
        gateway.Handler = (_, context) =>
        {
            context.Response.Headers["X-Accel-Expires"] = "60";
            return context.Response.WriteAsync($"[{context.Request.QueryString}]", Ct);
        };
        foreach (
            var (target, passed) in ((string, string)[])
                [
                    ("manifest", ""),
                    ("manifest?early=1", "?early=1"),
                    ("manifest?x=1&early=1&y", "?early=1"),
                    ("manifest.m3u8?early=1", "?early=1"),
                    ("manifest.m3u8", ""),
                    ("manifest.m3u8?x", ""),
                    ("manifest?early=0", ""),
                    ("manifest?early=11", ""),
                    ("manifest/480p?early=1", "?early=1"),
                    ("manifest/480p", ""),
                    ("segment/v1-480p-00000.m4s?early=1", ""),
                    ("poster?early=1", ""),
                    ("manifest?early=1&seekable=1", "?seekable=1"),
                    ("manifest/480p?seekable=1", "?seekable=1"),
                    ("manifest?seekable=11", ""),
                    ("segment/v1-480p-00000.m4s?x=1&seekable=1", "?seekable=1"),
                    ("poster?seekable=1", ""),
                ]
        )
        {
            Assert.Equal($"[{passed}]", await gateway.Http.GetStringAsync(video + target, Ct));
        }

        Assert.Equal(11, gateway.Seen.Count(seen => seen.Request.StartsWith("GET " + video, StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("/stream/my-show/manifest")]
    [InlineData("/stream/my-show/manifest.m3u8")]
    [InlineData("/stream/my-show/manifest/480p")]
    public async Task Viewers_of_a_live_playlist_do_not_wait_for_one_another(string playlist)
    {
        const int Viewers = 8;
        var (come, all) = (0, new TaskCompletionSource());
        gateway.Handler = async (_, context) =>
        {
            if (Interlocked.Increment(ref come) == Viewers)
            {
                all.SetResult();
            }
            await all.Task.WaitAsync(TimeSpan.FromSeconds(10), Ct);
            context.Response.Headers["X-Accel-Expires"] = "0";
            await context.Response.WriteAsync("#EXTM3U", Ct);
        };
        Assert.All(await Task.WhenAll(Enumerable.Range(0, Viewers).Select(_ => gateway.Http.GetStringAsync(playlist, Ct))), text =>
            Assert.Equal("#EXTM3U", text)
        );
        Assert.Equal(Viewers, come);
    }

    /// <summary>The video may have been deleted long ago, without a request since then that would have shown it.</summary>
    [Fact]
    public async Task An_expired_copy_is_served_neither_when_all_replicas_fail_nor_while_another_request_renews_it()
    {
        var path = $"/stream/{Guid.NewGuid()}/segment/v1-480p-00000.m4s";
        gateway.Handler = (_, context) =>
        {
            context.Response.Headers["X-Accel-Expires"] = "1";
            return context.Response.WriteAsync("segment", Ct);
        };
        Assert.Equal(200, await StatusAsync());
        gateway.Handler = (_, context) => Task.FromResult(context.Response.StatusCode = 503);
        await Poll.UntilAsync(StatusAsync, status => status == 503, Timely.Within(6), "the copy's expiry");

        TaskCompletionSource arrived = new(TaskCreationOptions.RunContinuationsAsynchronously);
        TaskCompletionSource released = new(TaskCreationOptions.RunContinuationsAsynchronously);
        gateway.Handler = (_, context) =>
        {
            context.Response.StatusCode = 404;
            return arrived.TrySetResult() ? released.Task : Task.CompletedTask;
        };
        var first = StatusAsync();
        await arrived.Task.WaitAsync(Timely.Within(6), Ct);
        var second = await StatusAsync();
        released.SetResult();
        Assert.Equal((404, 404), (await first, second));

        async Task<int> StatusAsync()
        {
            using var answer = await gateway.Http.GetAsync(path, Ct);
            return (int)answer.StatusCode;
        }
    }

    [Theory]
    [InlineData("entitlement", "/stream/my-concert/segment/v1-480p-00000.m4s")]
    [InlineData("token", "/stream/c0ffee00-0000-4000-8000-00000000f00d/manifest/480p")]
    [InlineData("token", "/stream/c0ffee00-0000-4000-8000-00000000f00d/manifest.m3u8")]
    [InlineData("entitlement", "/stream/my-concert/manifest.m3u8")]
    [InlineData("Token", "/stream/c0ffee00-0000-4000-8000-00000000f00e/poster")]
    public async Task What_is_shown_for_a_credential_is_kept_for_nobody_and_nobody_waits_for_anothers_answer(string parameter, string path)
    {
        const int Viewers = 6;
        var arrived = 0;
        TaskCompletionSource all = new(TaskCreationOptions.RunContinuationsAsynchronously);
        gateway.Handler = async (_, context) =>
        {
            if (Interlocked.Increment(ref arrived) == Viewers)
            {
                all.SetResult();
            }
            await all.Task.WaitAsync(TimeSpan.FromSeconds(4), Ct);
            context.Response.Headers["X-Accel-Expires"] = "0";
            await context.Response.WriteAsync(context.Request.QueryString.Value!, Ct);
        };
        Assert.All(
            await Task.WhenAll(Enumerable.Range(0, Viewers).Select(_ => gateway.Http.GetStringAsync($"{path}?{parameter}=shown", Ct))),
            text => Assert.Equal($"?{parameter}=shown", text)
        );
        Assert.Equal("", await gateway.Http.GetStringAsync(path, Ct));
        Assert.Equal(Viewers + 1, arrived);
    }

    [Theory]
    [InlineData("manifest/480p?_HLS_msn=7&_HLS_part=#", 2)]
    [InlineData("manifest/480p?_HLS_msn=07&_HLS_part=#", 4)]
    [InlineData("manifest/480p?token=one&_HLS_msn=7&_HLS_part=#", 4)]
    [InlineData("segment/v0-480p-0000#.m4s", 2)]
    [InlineData("segment/v0-480p-0000#.m4s?token=one", 4)]
    public async Task Equal_requests_of_low_latency_share_a_response_unless_they_have_a_token(string route, int passed)
    {
        var arrived = 0;
        gateway.Handler = (_, context) =>
        {
            Interlocked.Increment(ref arrived);
            context.Response.Headers["X-Accel-Expires"] = "30";
            return context.Response.WriteAsync($"{context.Request.Path}{context.Request.QueryString}");
        };
        var template = $"/stream/show-{Guid.NewGuid():N}/{route}";
        foreach (var path in "1212".Select(part => template.Replace('#', part)))
        {
            Assert.Equal(path, await gateway.Http.GetStringAsync(path, Ct));
        }

        Assert.Equal(passed, arrived);
    }

    [Theory]
    [InlineData("seekable=1")]
    [InlineData("token=one&seekable=1")]
    public async Task A_pending_segment_is_asked_of_one_replica_and_not_cached(string query)
    {
        var arrived = 0;
        gateway.Handler = (_, context) =>
        {
            context.Response.StatusCode = Interlocked.Increment(ref arrived) == 1 ? 504 : 200;
            return Task.CompletedTask;
        };
        var path = $"/stream/{Guid.NewGuid()}/segment/v1-480p-00007.m4s?{query}";
        using var pending = await gateway.Http.SendAsync(HttpMethod.Get, path);
        using var encoded = await gateway.Http.SendAsync(HttpMethod.Get, path);
        Assert.Equal((HttpStatusCode.GatewayTimeout, HttpStatusCode.OK, 2), (pending.StatusCode, encoded.StatusCode, arrived));
    }

    [Theory]
    [InlineData("segment/v1-480p-00000.m4s", "public", 210_000, true)]
    [InlineData("segment/v1-480p-00000.m4s?token=one", "private, no-store", 220_000, true)]
    [InlineData("manifest/480p?early=1", "public", 230_000, true)]
    [InlineData("segment/v1-480p-00000.m4s?entitlement=one", "private", 240_000, false)]
    [InlineData("../my-long-show/manifest/480p", "no-cache", 250_000, true)]
    [InlineData("../my-long-show/manifest/480p?entitlement=one", "private, no-cache", 260_000, false)]
    public async Task The_padding_in_an_older_cache_file_does_not_reach_clients(string target, string caching, int bytes, bool isCached)
    {
        gateway.Handler = (_, context) =>
        {
            context.Response.Headers["X-Padding"] = new string('-', 4096);
            context.Response.Headers.CacheControl = caching;
            context.Response.Headers.ETag = "\"a\"";
            context.Response.Headers["X-Accel-Expires"] = "60";
            context.Response.ContentLength = bytes;
            return context.Response.Body.WriteAsync(new byte[bytes], Ct).AsTask();
        };
        var path = $"/stream/{Guid.NewGuid()}/{target}";
        for (var request = 0; request < 2; request++)
        {
            using var answer = await gateway.Http.SendAsync(HttpMethod.Get, path);
            Assert.Equal((HttpStatusCode.OK, bytes), (answer.StatusCode, (await answer.Content.ReadAsByteArrayAsync(Ct)).Length));
            Assert.False(answer.Headers.Contains("X-Padding"));
        }

        Assert.Equal(isCached, gateway.Cached.Any(file => file.Length - bytes is > 4096 and < 8192));
    }

    [Fact]
    public async Task A_private_segment_is_kept_once_for_all_tokens_and_every_request_is_judged()
    {
        var path = $"/stream/{Guid.NewGuid()}/segment/v1-480p-00000.m4s";
        var (content, refusal) = ("segment", 404);
        HashSet<string> valid = ["one", "two"];
        gateway.Handler = (_, context) =>
        {
            var isValid = valid.Contains($"{context.Request.Query["token"]}");
            context.Response.StatusCode = isValid ? 200 : refusal;
            context.Response.Headers.CacheControl = "private, no-store";
            context.Response.Headers["X-Accel-Expires"] = "0";
            context.Response.Headers.ETag = $"\"{content}\"";
            context.Response.Headers.AcceptRanges = "bytes";
            context.Response.ContentLength = 7;
            return context.Response.WriteAsync(isValid ? content : "refused", Ct);
        };
        Assert.Equal((200, "segment"), await GetAsync("?token=one"));
        Assert.Equal((200, "segment"), await GetAsync("?token=two"));
        Assert.Equal((206, "seg"), await GetAsync("?token=two", ("Range", "bytes=0-2")));
        Assert.Single(gateway.Seen, seen => seen.Request == $"GET {path}");

        valid.Remove("one");
        foreach (var query in (string[])["", "?token=", "?token=one", "?token=two&token=one", "?entitlement=two", "?early=1"])
        {
            Assert.Equal((404, "refused"), await GetAsync(query));
        }

        content = "another"; // a later stream with the same name
        Assert.Equal((200, "another"), await GetAsync("?token=two"));
        (valid, refusal) = ([], 503);
        Assert.Equal((503, "refused"), await GetAsync("?token=two"));

        async Task<(int, string)> GetAsync(string query, params (string, string)[] headers)
        {
            using var answer = await gateway.Http.SendAsync(HttpMethod.Get, path + query, headers);
            Assert.True(answer.Headers.CacheControl?.NoStore);
            return ((int)answer.StatusCode, await answer.Content.ReadAsStringAsync(Ct));
        }
    }

    [Theory]
    [InlineData("If-Match", "\"another\"", 412)]
    [InlineData("Range", "bytes=100-", 416)]
    public async Task What_the_cache_itself_refuses_ends_its_connection_and_says_so(string header, string value, int status)
    {
        var path = $"/stream/{Guid.NewGuid()}/segment/v1-480p-00000.m4s";
        gateway.Handler = (_, context) =>
        {
            context.Response.Headers["X-Accel-Expires"] = "60";
            context.Response.Headers.ETag = "\"a\"";
            context.Response.Headers.AcceptRanges = "bytes";
            context.Response.ContentLength = 7;
            return context.Response.WriteAsync("segment", Ct);
        };
        for (var i = 0; i < 20; i++)
        {
            Assert.Equal("segment", await gateway.Http.GetStringAsync(path, Ct));
            using HttpRequestMessage request = new(HttpMethod.Get, path);
            request.Headers.TryAddWithoutValidation(header, value);
            using var answer = await gateway.Http.SendAsync(request, Ct);
            Assert.Equal((status, true), ((int)answer.StatusCode, answer.Headers.ConnectionClose));
        }
    }

    [Fact]
    public async Task Ranges_and_conditions_reach_the_service_where_nothing_is_kept()
    {
        gateway.Handler = (_, context) =>
        {
            context.Response.StatusCode = 206;
            return context.Response.WriteAsync(
                $"{context.Request.Headers.Range} {context.Request.Headers.IfNoneMatch} {context.Request.Headers.IfMatch}",
                Ct
            );
        };
        using HttpRequestMessage request = new(HttpMethod.Get, "/stream/my-concert/segment/v1-480p-00000.m4s?entitlement=shown");
        request.Headers.TryAddWithoutValidation("Range", "bytes=0-10");
        request.Headers.TryAddWithoutValidation("If-None-Match", "\"a\"");
        request.Headers.TryAddWithoutValidation("If-Match", "\"b\"");
        using var answer = await gateway.Http.SendAsync(request, Ct);
        Assert.Equal((206, "bytes=0-10 \"a\" \"b\""), ((int)answer.StatusCode, await answer.Content.ReadAsStringAsync(Ct)));
    }

    [Fact]
    public async Task The_status_socket_goes_through()
    {
        gateway.Handler = async (_, context) =>
        {
            using var socket = await context.WebSockets.AcceptWebSocketAsync();
            await socket.SendAsync("""{"state":"READY"}"""u8.ToArray(), WebSocketMessageType.Text, endOfMessage: true, Ct);
            await socket.CloseAsync(WebSocketCloseStatus.NormalClosure, statusDescription: null, Ct);
        };
        using var client = new ClientWebSocket();
        await client.ConnectAsync(new($"ws://{gateway.Http.BaseAddress!.Authority}/video/1/status/stream"), Ct);
        var buffer = new byte[100];
        var message = await client.ReceiveAsync(buffer, Ct);
        Assert.Equal("READY", JsonElement.Parse(buffer.AsSpan(0, message.Count)).GetProperty("state").GetString());
        Assert.Equal(WebSocketCloseStatus.NormalClosure, (await client.ReceiveAsync(buffer, Ct)).CloseStatus);
    }

    [Fact]
    public async Task A_path_that_leads_nowhere_is_a_problem_document()
    {
        using var response = await gateway.Http.GetAsync("/nowhere", Ct);
        Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
        Assert.Equal("application/problem+json", response.Content.Headers.ContentType?.MediaType);
    }

    [Theory]
    [InlineData("GET", "/nodes/nope", 0, 404)]
    [InlineData("GET", "/nodes/nope.jpg", 0, 404)]
    [InlineData("GET", "/refused", 0, 404)]
    [InlineData("TRACE", "/upload", 0, 405)]
    [InlineData("GET", "/upload/status/LONG", 0, 414)]
    [InlineData("GET", "/upload/status/1", 17_000, 400)]
    public async Task The_gateway_s_own_errors_have_a_detail_on_both_ports(string method, string path, int headerChars, int status)
    {
        foreach (var port in (HttpClient[])[gateway.Http, gateway.Uploader])
        {
            using var response = await port.SendAsync(
                new(method),
                path.Replace("LONG", new('a', 17_000), StringComparison.Ordinal),
                ("X-Long", new string('a', headerChars))
            );
            Assert.Equal(status, (int)response.StatusCode);
            Assert.EndsWith("json", response.Content.Headers.ContentType?.MediaType, StringComparison.Ordinal);
            Assert.NotEmpty((await response.JsonAsync()).GetProperty("detail").GetString()!);
        }
    }

    [Fact]
    public async Task A_browser_that_is_nowhere_gets_the_web_client_s_page()
    {
        gateway.Handler = (_, _) => Task.CompletedTask;
        using HttpRequestMessage request = new(HttpMethod.Get, "/nowhere?a=b");
        request.Headers.Add("Accept", "text/html,*/*");
        using var response = await gateway.Http.SendAsync(request, Ct);
        Assert.Equal("WEB", response.Headers.GetValues("X-Service").Single());
        Assert.Contains(gateway.Seen, seen => seen.Request == "GET /not-found");
    }
}
