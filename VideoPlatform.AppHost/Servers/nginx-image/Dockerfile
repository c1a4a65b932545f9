# Debian's nginx with one site of the AppHost. Writes only to /tmp.
ARG BASE
FROM ${BASE}
RUN apt-get update && apt-get upgrade -y \
    && apt-get install -y --no-install-recommends gettext-base nginx \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt /var/log/* /var/cache/nginx \
    && ln -s /tmp /var/cache/nginx \
    && mkdir /var/log/nginx && ln -s /dev/stdout /var/log/nginx/access.log

ARG SITE
COPY Servers/nginx-image/${SITE} /usr/local/bin/start
COPY Servers/nginx-image/*.conf Servers/nginx-image/settings.sh /etc/nginx/
COPY Servers/nginx-image/tls /etc/nginx/tls
COPY ${SITE}.conf.template /etc/nginx/site.conf.template

ARG VERSION=unknown
LABEL org.opencontainers.image.title="VideoPlatform ${SITE}" org.opencontainers.image.version="${VERSION}" org.opencontainers.image.licenses="MIT"
USER 33:33
STOPSIGNAL SIGQUIT
HEALTHCHECK --interval=30s --timeout=5s --start-period=30s CMD ["bash", "-c", "exec 3<> /dev/tcp/127.0.0.1/$HTTP_PORT"]
ENTRYPOINT ["start"]
