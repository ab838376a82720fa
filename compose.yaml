---
# Punchclock for a small company: run `docker compose up`, and open the link in the log.
# docs/operations/containers.md lists the settings, which go into a file named .env beside this one.

x-punchclock: &punchclock
  build:
    context: .
    args:
      PROGRAM: ${CLOCK_IMAGE:-source}
  pull_policy: build  # so that `docker compose up` after `git pull` runs the new version

# The services that make backups.
x-backups: &backups
  user: root
  environment:
    TZ: ${CLOCK_TIME_ZONE:-UTC}
    BACKUP_FOLDER: /backups
    BACKUP_COPY: ${BACKUP_COPY:+/copies}
    BACKUP_KEEP_DAYS: ${BACKUP_KEEP_DAYS:-30}
    BACKUP_RECIPIENTS: ${BACKUP_RECIPIENTS:-}
  network_mode: none
  volumes:
    - settings:/etc/punchclock
    - socket:/var/run/postgresql
    # These are folders of the host, so `docker compose down --volumes` keeps them.
    - ${BACKUP_FOLDER:-./backups}:/backups
    - ${BACKUP_COPY:-${BACKUP_FOLDER:-./backups}}:/copies
  depends_on:
    database: {condition: service_healthy}

services:
  database:
    image: postgres:17-trixie
    # Clients use only the socket, on which PostgreSQL identifies them by their user id. So it must know the node's id. The image
    # insists on a password, which nobody needs to know.
    entrypoint:
      - sh
      - -ec
      - |
        id punchclock >/dev/null 2>&1 || useradd --uid 65532 --no-create-home punchclock 2>/dev/null
        POSTGRES_PASSWORD=$$(head -c 24 /dev/urandom | base64) exec docker-entrypoint.sh postgres
    environment:
      POSTGRES_INITDB_ARGS: --auth-local=peer --auth-host=scram-sha-256
    network_mode: none
    volumes:
      - database:/var/lib/postgresql/data
      - socket:/var/run/postgresql
    healthcheck:
      # The image first runs a temporary server, which listens only on the socket.
      test: [CMD, pg_isready, --quiet, --host=127.0.0.1]
      interval: 3s
      retries: 100
    shm_size: 256m
    stop_grace_period: 90s
    restart: unless-stopped

  # Creates what is missing, migrates the database after a backup, and exits. `docker compose up` removes every outdated container
  # before it starts any, so an upgrade first runs this service alone, which leaves the old node serving if the backup fails.
  setup:
    <<: [*punchclock, *backups]
    command: [init, "${CLOCK_DOMAIN:-localhost}", "--container=${CLOCK_PORT:-127.0.0.1:8080}"]

  node:
    <<: *punchclock
    command: [node, --settings=/etc/punchclock/node.yaml]
    labels:
      domain: ${CLOCK_DOMAIN:-localhost}  # another domain restarts the node
    ports:
      - ${CLOCK_PORT:-127.0.0.1:8080}:8080
    volumes:
      - settings:/etc/punchclock:ro
      - certificates:/var/lib/punchclock
      - socket:/var/run/postgresql
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    healthcheck:
      test: [CMD, curl, --fail, --silent, "http://127.0.0.1:9090/readyz"]
      interval: 5s
      start_period: 1m
    depends_on:
      setup: {condition: service_completed_successfully}
    stop_grace_period: 45s
    restart: unless-stopped

  # Also deletes expired records, and runs an operator's commands.
  # It does not wait for setup, because a restore needs an empty database.
  backup:
    <<: [*punchclock, *backups]
    command: [backup, serve]
    healthcheck:
      # It is unhealthy if it has backups, but none of the last 12 hours. A backup from the future does not count, and
      # neither does one that is marked as superseded: xargs fails if a recent backup has no mark.
      test: [CMD, sh, -c, "! ls /backups/*.dump* >/dev/null 2>&1 || ! find /backups -name '*.dump*' -mmin -720 ! -newermt '+1 hour' | sed 's/[.]dump.*/.superseded/' | xargs -I{} test -e {}"]
      interval: 15s
      start_period: 15m
    restart: unless-stopped

volumes:
  database:
  settings:
  certificates:
  socket:
