# Stands in for the image of a store where no registry is reachable: conda-forge's build of the same server, with the variables, arguments, ports and
# volume of that image.
ARG BASE
FROM ${BASE}
ARG PREFIX
COPY server ${PREFIX}
COPY entrypoint /entrypoint
RUN useradd --system --uid 999 postgres && mkdir /var/lib/rabbitmq
# As in the published image, root's rabbitmqctl finds the server's cookie.
RUN ln -s /var/lib/rabbitmq/.erlang.cookie /root/
ARG SERVER
ENV SERVER=${SERVER} PATH=${PREFIX}/lib/rabbitmq/sbin:${PREFIX}/bin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin LANG=C.UTF-8
ARG SIGNAL
STOPSIGNAL ${SIGNAL}
ENTRYPOINT ["/entrypoint"]
