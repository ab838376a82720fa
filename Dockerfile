# The image of compose.yaml: the program, and the tools that its backups need. docs/operations/containers.md explains both files.

# The image that has the program. By default that is the stage below, which builds it from this source.
ARG PROGRAM=source

FROM golang:1.27-trixie AS source
WORKDIR /src
COPY go.mod go.sum ./
RUN go mod download
COPY . .
RUN CGO_ENABLED=0 go build -trimpath -ldflags='-s -w' -o /usr/bin/punchclock ./node/cmd/punchclock

FROM ${PROGRAM} AS program

FROM debian:trixie-slim
# pg_dump must not be older than the server in compose.yaml.
RUN apt-get update && apt-get install --yes --no-install-recommends ca-certificates curl postgresql-client-17 && rm -rf /var/lib/apt/lists/*
# PostgreSQL knows a client of its socket by its user id, so these ids are the same as in the database's container.
RUN useradd --non-unique --uid 999 --no-create-home postgres && \
	groupadd --gid 65532 punchclock && useradd --uid 65532 --gid 65532 --no-create-home punchclock && \
	install -d -g punchclock -m 750 /etc/punchclock && install -d -o punchclock -m 700 /var/lib/punchclock
COPY --from=program /usr/bin/punchclock /usr/bin/punchclock
USER 65532:65532
ENTRYPOINT ["punchclock"]
CMD ["node"]
