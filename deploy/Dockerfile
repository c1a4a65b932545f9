# The image of one service: PROGRAM, as deploy/build has published it. Services that start ffmpeg have RUNTIME=media.
# Writes only to /tmp, which can be lost, and /data, which cannot.
ARG BASE
ARG RUNTIME=dotnet

FROM ${BASE} AS dotnet
# ffmpeg's packages bring drivers for graphics cards, which are half of the image.
RUN printf 'path-exclude=%s\n' '/usr/share/doc/*' '/usr/share/man/*' '/usr/share/locale/*' \
      '/usr/lib/*/dri/*' '/usr/lib/*/libgallium*' '/usr/lib/*/libLLVM*' '/usr/lib/*/libz3*' > /etc/dpkg/dpkg.cfg.d/small \
    && echo 'path-include=/usr/share/doc/*/copyright' >> /etc/dpkg/dpkg.cfg.d/small \
    && apt-get update && apt-get upgrade -y \
    && apt-get install -y --no-install-recommends ca-certificates libssl3t64 libstdc++6 \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt /var/log/* \
    && useradd --uid 1654 --no-create-home --home-dir /tmp --shell /usr/sbin/nologin videoplatform \
    && install -d -o videoplatform -g videoplatform /data
COPY dotnet /usr/share/dotnet
ENV DOTNET_ROOT=/usr/share/dotnet DOTNET_gcServer=0

FROM dotnet AS media
RUN apt-get update && apt-get install -y --no-install-recommends ffmpeg fontconfig fonts-dejavu-core \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt /var/log/*

FROM ${RUNTIME}
ARG PROGRAM
RUN [ "${PROGRAM}" != Processing.Worker ] || { apt-get update \
    && apt-get install -y --no-install-recommends tesseract-ocr tesseract-ocr-deu tesseract-ocr-fra tesseract-ocr-spa \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt /var/log/*; }
WORKDIR /app
COPY ${PROGRAM}/release .
RUN ln -s "/app/${PROGRAM}" /usr/local/bin/start

# Without Kerberos in the image, Npgsql would log an error at every start.
ENV PGGSSENCMODE=disable
ARG VERSION=unknown
LABEL org.opencontainers.image.title="VideoPlatform ${PROGRAM}" org.opencontainers.image.version="${VERSION}" org.opencontainers.image.licenses="MIT"
LABEL videoplatform.format=5
USER 1654:1654
# Whether the process answers. Whether its stores do, /ready says. A step has no port.
HEALTHCHECK --interval=30s --timeout=5s --start-period=60s CMD ["bash", "-c", \
    "[[ -z $HTTP_PORTS ]] || { exec 3<> /dev/tcp/127.0.0.1/$HTTP_PORTS && printf 'GET /alive HTTP/1.0\\r\\n\\r\\n' >&3 && grep -q '^HTTP/1.1 200' <&3; }"]
ENTRYPOINT ["start"]
