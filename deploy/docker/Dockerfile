# The image of a broker. It installs the archive that `mvn package -Dmaven.test.skip` creates:
#
#     docker build -f deploy/docker/Dockerfile -t barnabas .
#
# The configuration is /etc/barnabas/node.conf and the environment variables BARNABAS_... in
# src/main/resources/application.conf. The data is in /var/lib/barnabas. In a StatefulSet, the broker's id follows from
# the pod's number, see entrypoint.
FROM eclipse-temurin:25-jre AS unpacked
COPY target/barnabas-*.tar.gz /tmp/
RUN mkdir /opt/barnabas && tar -xzf /tmp/barnabas-*.tar.gz -C /opt/barnabas --strip-components=1

FROM eclipse-temurin:25-jre

# Kubernetes needs a numeric user id to check that it is not root.
RUN groupadd --system --gid 10001 barnabas \
 && useradd --system --uid 10001 --gid 10001 --no-create-home --home-dir /var/lib/barnabas --shell /usr/sbin/nologin barnabas \
 && install -d -o barnabas -g barnabas -m 0750 /var/lib/barnabas /etc/barnabas

COPY --from=unpacked /opt/barnabas /opt/barnabas
COPY deploy/docker/entrypoint /opt/barnabas/bin/entrypoint
COPY --chown=barnabas:barnabas deploy/docker/node.conf /etc/barnabas/node.conf

ENV PATH=/opt/barnabas/bin:$PATH \
    BARNABAS_DATA_DIR=/var/lib/barnabas/data \
    BARNABAS_HEAP_OPTS="-XX:MaxRAMPercentage=60"

# Brokers start in half the time with an archive of their classes, which belongs to this image's Java. The heap must not
# depend on the memory of the machine that builds the image, because Java refuses archives that were made with far more.
RUN BARNABAS_HEAP_OPTS=-Xmx1g archive-classes || echo "Without an archive of classes, brokers start more slowly."

USER 10001:10001
WORKDIR /var/lib/barnabas
VOLUME /var/lib/barnabas

# Kafka clients inside and outside of the network, the management port, and two ports for other brokers.
EXPOSE 9092 9094 8558 25520 25521

HEALTHCHECK --interval=10s --timeout=6s --start-period=60s --retries=3 CMD ["/opt/barnabas/bin/health"]
STOPSIGNAL SIGTERM
ENTRYPOINT ["/opt/barnabas/bin/entrypoint"]
CMD ["start", "--config", "/etc/barnabas/node.conf"]
