# Three members and PostgreSQL, which provides discovery, leases and the journal.
#
#   export POSTGRES_PASSWORD=choose-one
#   docker compose --file examples/docker/compose.yaml up --build --wait
#   curl 127.0.0.1:8550/cluster
name: tenure

x-image: &image
  build:
    context: ../..
    dockerfile: examples/docker/Dockerfile
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-settings: &settings
  TENURE_APP: ${TENURE_APP:-examples.counter:setup}
  TENURE_STORE: postgresql://app@postgres/app
  TENURE_CLUSTER_NAME: tenure # stored state belongs to this name, so do not change it later
  TENURE_CLUSTER_KEY: /var/lib/tenure/cluster.key
  TENURE_DATA_PORT: "25521"
  TENURE_HTTP: 0.0.0.0:8550
  TENURE_HTTP_TOKEN_FILE: /var/lib/tenure/http.token
  # Through this shared volume, the others release the leases of a killed member (docs/faster-failover.md).
  # A subprocess or process pool can then run beside the successor. Use `Workers` for such work, or
  # keep the member or its supervisor the main process of its container, as the image does.
  TENURE_CRASH_GUARD_DIR: /var/lib/tenure-guard
  PGPASSWORD: ${POSTGRES_PASSWORD:?choose a password for the database}

x-member: &member
  <<: *image
  restart: unless-stopped
  stop_grace_period: 30s # above the member's shutdown limit of 20 s
  tmpfs: [/tmp]
  volumes: ["key:/var/lib/tenure:ro", "guard:/var/lib/tenure-guard"]
  depends_on:
    keygen: { condition: service_completed_successfully }
    postgres: { condition: service_healthy }
  healthcheck:
    test:
      - CMD
      - python
      - -c
      # Docker passes its client's proxy to every container, and `urlopen` would use it.
      - |
        from urllib.request import ProxyHandler, build_opener
        build_opener(ProxyHandler({})).open("http://127.0.0.1:8550/health/ready")
    interval: 5s
    timeout: 5s
    start_period: 60s

services:
  member-1:
    <<: *member
    environment: { <<: *settings, TENURE_HOST: member-1, TENURE_NAME: member-1 }
    ports: ["127.0.0.1:8550:8550"]
  member-2:
    <<: *member
    environment: { <<: *settings, TENURE_HOST: member-2, TENURE_NAME: member-2 }
    ports: ["127.0.0.1:8551:8550"]
  member-3:
    <<: *member
    environment: { <<: *settings, TENURE_HOST: member-3, TENURE_NAME: member-3 }
    ports: ["127.0.0.1:8552:8550"]

  # Creates the cluster key and the HTTP API's token, if they are missing.
  keygen:
    <<: *image
    working_dir: /var/lib/tenure
    command:
      - sh
      - -ec
      - |
        umask 077
        test -e cluster.key || python -m node keygen --cluster-key cluster.key
        test -s http.token || python -c 'import secrets; print(secrets.token_hex(32))' >http.token
    volumes: ["key:/var/lib/tenure"]

  postgres:
    image: postgres:18
    restart: unless-stopped
    environment:
      POSTGRES_USER: app
      POSTGRES_DB: app
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?choose a password for the database}
    # The image refuses a volume of an earlier major version: dump that, and restore it into a new one.
    volumes: ["database:/var/lib/postgresql"]
    healthcheck:
      # Over TCP, because the server that initializes the database listens only on a socket.
      test: [CMD, pg_isready, --host, 127.0.0.1, --username, app]
      interval: 2s
      start_period: 60s

volumes:
  database:
  # This is on disk because a tmpfs volume ends with its last container, so a single replica's restart
  # would find no file. A stalled disk can stall the members, but here it stalls PostgreSQL anyway.
  guard:
  key:
