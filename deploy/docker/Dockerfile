# Concord in a container. The context is the folder that has the archive of a release or of a build
# with -Darchive (jlink/target):
#   docker build -f deploy/docker/Dockerfile --build-arg VERSION=0.2.0 -t concord jlink/target
FROM debian:trixie-slim

ARG VERSION
ADD concord-${VERSION}.tar.gz /opt/

# An unprivileged user without a login shell owns the data directory.
RUN ln -s "/opt/concord-${VERSION}/bin/concord" /usr/local/bin/concord \
    && groupadd --system --gid 10001 concord \
    && useradd --system --uid 10001 --gid concord --no-create-home --home-dir /data --shell /usr/sbin/nologin concord \
    && install -d -m 0700 -o concord -g concord /data

ENV CONCORD_DATA_DIR=/data \
    CONCORD_HTTP_HOST=0.0.0.0 \
    CONCORD_RAFT_HOST=0.0.0.0 \
    CONCORD_METRICS_HOST=0.0.0.0

USER 10001:10001
WORKDIR /data
VOLUME /data
EXPOSE 4000 7000 9568

ENTRYPOINT ["concord"]
CMD ["start"]
