package main

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
)

// image is a root folder, and how to start a container from it.
type image struct {
	root       string
	entrypoint []string
	user       string
	stopSignal string
}

// debian returns the root folder of a Debian with some packages. setUp runs in it before they are installed.
func debian(ctx context.Context, suite, packages, setUp string) (string, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	sum := sha256.Sum256([]byte(packages + setUp))
	root := filepath.Join(cache, "punchclock-sandbox", fmt.Sprintf("%s-%x", suite, sum[:4]))
	if exists(root) {
		return root, nil
	}
	return root, shell(ctx, `mkdir -p "$(dirname "$1")"; rm -rf "$1.new"
		mmdebstrap --quiet --variant=minbase --include="$3" --essential-hook="$4" "$2" "$1.new"
		mv "$1.new" "$1"`, root, suite, packages, setUp)
}

// postgresEntrypoint does what the image's documentation promises. The real one also runs a temporary server at first.
const postgresEntrypoint = `#!/bin/sh -e
data=/var/lib/postgresql/data
chown postgres "$data" /var/run/postgresql
as_postgres="setpriv --reuid postgres --regid postgres --init-groups"
[ -e "$data/PG_VERSION" ] || [ "$POSTGRES_PASSWORD" ] || { echo POSTGRES_PASSWORD is required; exit 1; }
[ -e "$data/PG_VERSION" ] || echo "$POSTGRES_PASSWORD" | $as_postgres sh -c \
	"cat >/tmp/password; /usr/lib/postgresql/*/bin/initdb --pwfile=/tmp/password --locale=C.UTF-8 $POSTGRES_INITDB_ARGS $data" >/dev/null
exec $as_postgres /usr/lib/postgresql/*/bin/"$@" -D "$data"
`

func postgresImage(ctx context.Context, name string) (*image, error) {
	tag := regexp.MustCompile(`^postgres:(\d+)-(\w+)$`).FindStringSubmatch(name)
	if tag == nil {
		return nil, fmt.Errorf("the image %s is not of the form postgres:17-trixie", name)
	}
	const setUp = `echo postgres:x:999:999::/var/lib/postgresql:/bin/sh >>"$1/etc/passwd"; echo postgres:x:999: >>"$1/etc/group"
		mkdir -p "$1/etc/postgresql-common/createcluster.d"; echo create_main_cluster = false >"$1/etc/postgresql-common/createcluster.d/none.conf"`
	root, err := debian(ctx, tag[2], "postgresql-"+tag[1], setUp)
	if err == nil {
		err = os.WriteFile(filepath.Join(root, "usr/local/bin/docker-entrypoint.sh"), []byte(postgresEntrypoint), 0o755) //nolint:gosec // a program
	}
	return &image{root: root, user: "root", stopSignal: "INT"}, err
}

var (
	aptInstall = regexp.MustCompile(`^apt-get update && apt-get install --yes --no-install-recommends (.*?) &&`)
	goBuild    = regexp.MustCompile(`(?m)^RUN (.* go build .*)-o (\S+)(.*)$`)
)

// build follows the last stage of the Dockerfile.
func (s *sandbox) build(ctx context.Context, config *types.BuildConfig, root string) (*image, error) {
	text, err := os.ReadFile(filepath.Join(config.Context, config.Dockerfile))
	if err != nil {
		return nil, err
	}
	file := strings.ReplaceAll(string(text), "\\\n", " ")
	built := &image{root: root, stopSignal: "TERM"}
	suite := ""
	for line := range strings.Lines(file[strings.LastIndex(file, "\nFROM "):]) {
		instruction, rest, _ := strings.Cut(strings.TrimSpace(line), " ")
		switch packages := aptInstall.FindStringSubmatch(rest); {
		case instruction == "", instruction == "#", instruction == "CMD":
		case instruction == "FROM":
			suite = strings.TrimSuffix(strings.TrimPrefix(rest, "debian:"), "-slim")
		case instruction == "RUN" && packages != nil:
			var base string
			if base, err = debian(ctx, suite, packages[1], "true"); err == nil {
				err = shell(ctx, `rm -rf "$2"; cp --archive "$1" "$2"`, base, built.root)
			}
		case instruction == "RUN":
			err = shell(ctx, `chroot "$1" sh -ec "$2"`, built.root, rest)
		case instruction == "COPY" && strings.HasPrefix(rest, "--from=program "):
			paths := strings.Fields(rest)
			err = s.copyProgram(ctx, config, file, paths[1], filepath.Join(built.root, paths[2]))
		case instruction == "USER":
			built.user = rest
		case instruction == "ENTRYPOINT":
			err = json.Unmarshal([]byte(rest), &built.entrypoint)
		default:
			err = fmt.Errorf("the sandbox cannot follow %s", line)
		}
		if err != nil {
			return nil, err
		}
	}
	return built, nil
}

// copyProgram builds the program from the files that .dockerignore lets through. The name of a published image is taken for the
// path of its root folder.
func (s *sandbox) copyProgram(ctx context.Context, config *types.BuildConfig, dockerfile, from, to string) error {
	if published := *config.Args["PROGRAM"]; published != "source" {
		return shell(ctx, `cp "$1" "$2"`, filepath.Join(published, from), to)
	}
	step := goBuild.FindStringSubmatch(dockerfile)
	if step == nil || step[2] != from {
		return fmt.Errorf("the Dockerfile does not build %s", from)
	}
	return shell(ctx, `rm -rf "$2"; mkdir "$2"; cd "$1"; cp --archive $(sed -n 's/^!//p' .dockerignore) "$2"; cd "$2"
		export GOFLAGS=-buildvcs=false; `+step[1]+`-o "$3"`+step[3], config.Context, s.path("context"), to)
}
