# The file system of a new server: Debian with its container engines. Only the scripts of older releases get curl and openssl.
ARG BASE
FROM ${BASE}
RUN apt-get update \
    && apt-get install -y --no-install-recommends docker.io docker-cli docker-compose podman podman-compose aardvark-dns nftables \
      curl openssl \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt \
    && mkdir /opt/older && mv /usr/bin/curl /usr/bin/openssl /opt/older
