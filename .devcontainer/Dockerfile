# Debian 13 with the .NET SDK of global.json, and micromamba, through which scripts/setup installs the servers, ffmpeg and Node.
FROM debian:13.7-slim
RUN apt-get update && apt-get install -y --no-install-recommends ca-certificates curl git libicu76 procps \
    && curl -fsSL https://dot.net/v1/dotnet-install.sh -o /tmp/dotnet-install.sh \
    && bash /tmp/dotnet-install.sh --channel 11.0 --install-dir /usr/share/dotnet \
    && ln -s /usr/share/dotnet/dotnet /usr/bin/dotnet
COPY --from=mambaorg/micromamba:2.3.3 /bin/micromamba /usr/local/bin/
