# The Debian and RPM packages. scripts/release/build runs nfpm in the root of the repository.
name: punchclock
arch: ${ARCH}
version: ${VERSION}
maintainer: Punchclock <packages@punchclock.example>
description: |
  Records clock-in punches of many companies, in one region or in several.
  It has the node, the gateway for time clocks, and the tools of an operator.
homepage: https://github.com/punchclock/punchclock
license: Apache-2.0
section: net
depends: [systemd]
recommends: [ca-certificates] # for key sets, webhooks and databases behind public certificates
rpm:
  summary: Records clock-in punches
  buildhost: reproducible # the default is the name of the machine
scripts:
  postinstall: scripts/release/files/installed
  preremove: scripts/release/files/removing
contents:
  - {dst: /usr/bin/punchclock, src: "${BUILT}/punchclock-linux-${ARCH}", expand: true, file_info: {mode: 0755}}
  - {dst: /usr/lib/systemd/system/punchclock.service, src: terraform/modules/nodes/files/punchclock.service, file_info: {mode: 0644}}
  - {dst: /usr/lib/systemd/system/punchclock-gateway.service, src: scripts/release/files/punchclock-gateway.service, file_info: {mode: 0644}}
  # Backups of PostgreSQL on one machine.
  - {dst: /usr/lib/punchclock/backup-postgres, src: scripts/release/files/backup-postgres, file_info: {mode: 0755}}
  - {dst: /usr/lib/systemd/system/punchclock-backup.service, src: scripts/release/files/punchclock-backup.service, file_info: {mode: 0644}}
  - {dst: /usr/lib/systemd/system/punchclock-backup.timer, src: scripts/release/files/punchclock-backup.timer, file_info: {mode: 0644}}
  - {dst: /usr/lib/systemd/system/punchclock-retention.service, src: scripts/release/files/punchclock-retention.service, file_info: {mode: 0644}}
  - {dst: /usr/lib/systemd/system/punchclock-retention.timer, src: scripts/release/files/punchclock-retention.timer, file_info: {mode: 0644}}
  - {dst: "/usr/lib/systemd/system/punchclock-failed@.service", src: "scripts/release/files/punchclock-failed@.service", file_info: {mode: 0644}}
  - {dst: /usr/share/doc/punchclock/one-machine.yaml, src: scripts/release/files/one-machine.yaml, file_info: {mode: 0644}}
  - {dst: /usr/share/punchclock/collector.yaml, src: tracing/monitoring/collector/collector.yaml, file_info: {mode: 0644}}
  - {dst: /usr/lib/sysusers.d/punchclock.conf, src: scripts/release/files/sysusers.conf, file_info: {mode: 0644}}
  # A changed settings file survives an upgrade.
  - {dst: /etc/punchclock/node.yaml, src: scripts/release/files/node.yaml, type: config|noreplace, file_info: {mode: 0644}}
  - {dst: /etc/punchclock/gateway.yaml, src: scripts/release/files/gateway.yaml, type: config|noreplace, file_info: {mode: 0644}}
  - {dst: /usr/share/man/man1/punchclock.1.gz, src: "${BUILT}/punchclock.1.gz", expand: true, file_info: {mode: 0644}}
  - {dst: /usr/share/bash-completion/completions/punchclock, src: scripts/release/files/punchclock.bash, file_info: {mode: 0644}}
  - {dst: /usr/share/fish/vendor_completions.d/punchclock.fish, src: scripts/release/files/punchclock.fish, file_info: {mode: 0644}}
  - {dst: /usr/share/zsh/vendor-completions/_punchclock, src: scripts/release/files/punchclock.zsh, packager: deb, file_info: {mode: 0644}}
  - {dst: /usr/share/zsh/site-functions/_punchclock, src: scripts/release/files/punchclock.zsh, packager: rpm, file_info: {mode: 0644}}
  - {dst: /usr/share/doc/punchclock/copyright, src: LICENSE, file_info: {mode: 0644}}
