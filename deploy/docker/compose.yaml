# Three brokers, Prometheus and Grafana on one machine:
#
#     mvn package -Dmaven.test.skip
#     BARNABAS_PASSWORD=... docker compose -f deploy/docker/compose.yaml up --build
#
# Clients on this machine use localhost:19094,localhost:29094,localhost:39094. Clients in the compose network use
# barnabas-1:9092. The console is at localhost:18558, Prometheus at localhost:9090, Grafana at localhost:3000.
name: barnabas

x-broker: &broker
  # The first broker builds the image. Docker can refuse several builds of one tag.
  image: barnabas
  pull_policy: never
  restart: unless-stopped
  stop_grace_period: 15s
  read_only: true
  # Snappy and Zstandard load native libraries from /tmp. Docker's default, noexec, prevents this.
  tmpfs: ["/tmp:exec"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-environment: &environment
  BARNABAS_MANAGEMENT_HOST: 0.0.0.0
  BARNABAS_MANAGEMENT_PASSWORD: ${BARNABAS_PASSWORD:?set a password for the management port}
  BARNABAS_OUTSIDE_HOST: localhost

services:
  barnabas-1:
    <<: *broker
    build:
      context: ../..
      dockerfile: deploy/docker/Dockerfile
    pull_policy: build
    hostname: barnabas-1
    environment:
      <<: *environment
      BARNABAS_BROKER_ID: "1"
      BARNABAS_CLUSTER_HOST: barnabas-1
      BARNABAS_OUTSIDE_PORT: "19094"
    ports: ["127.0.0.1:19094:9094", "127.0.0.1:18558:8558"]
    volumes: ["data-1:/var/lib/barnabas"]
  barnabas-2:
    <<: *broker
    hostname: barnabas-2
    environment:
      <<: *environment
      BARNABAS_BROKER_ID: "2"
      BARNABAS_CLUSTER_HOST: barnabas-2
      BARNABAS_OUTSIDE_PORT: "29094"
    ports: ["127.0.0.1:29094:9094", "127.0.0.1:28558:8558"]
    volumes: ["data-2:/var/lib/barnabas"]
  barnabas-3:
    <<: *broker
    hostname: barnabas-3
    environment:
      <<: *environment
      BARNABAS_BROKER_ID: "3"
      BARNABAS_CLUSTER_HOST: barnabas-3
      BARNABAS_OUTSIDE_PORT: "39094"
    ports: ["127.0.0.1:39094:9094", "127.0.0.1:38558:8558"]
    volumes: ["data-3:/var/lib/barnabas"]

  prometheus:
    image: prom/prometheus:v3.7.3
    restart: unless-stopped
    command: ["--config.file=/etc/prometheus/prometheus.yml"]
    ports: ["127.0.0.1:9090:9090"]
    configs:
      - source: prometheus
        target: /etc/prometheus/prometheus.yml
    volumes: ["../monitoring/alerts.yml:/etc/prometheus/alerts.yml:ro"]

  grafana:
    image: grafana/grafana:12.3.0
    restart: unless-stopped
    environment:
      GF_SECURITY_ADMIN_PASSWORD: ${BARNABAS_PASSWORD:?set a password for the management port}
    ports: ["127.0.0.1:3000:3000"]
    configs:
      - source: datasource
        target: /etc/grafana/provisioning/datasources/prometheus.yaml
      - source: dashboards
        target: /etc/grafana/provisioning/dashboards/barnabas.yaml
    volumes: ["../monitoring/grafana-dashboard.json:/var/lib/grafana/dashboards/barnabas.json:ro"]

configs:
  prometheus:
    content: |
      global:
        scrape_interval: 10s
        evaluation_interval: 10s
      rule_files: [alerts.yml]
      scrape_configs:
        - job_name: barnabas
          metrics_path: /metrics
          basic_auth:
            username: admin
            password: "${BARNABAS_PASSWORD}"
          static_configs:
            - targets: ["barnabas-1:8558", "barnabas-2:8558", "barnabas-3:8558"]
  datasource:
    content: |
      apiVersion: 1
      datasources:
        - name: Prometheus
          type: prometheus
          url: http://prometheus:9090
          isDefault: true
  dashboards:
    content: |
      apiVersion: 1
      providers:
        - name: barnabas
          type: file
          options: { path: /var/lib/grafana/dashboards }

volumes:
  data-1:
  data-2:
  data-3:
