# Settings for one machine, with PostgreSQL on it. `punchclock init` writes such settings to /etc/punchclock/node.yaml.
# docs/operations/one-machine.md has the steps.
region: shop                                             # the database keeps this name for ever
alone: true                                              # there are no other nodes
gossip-off: true                                         # so it needs no port for them
database-url: postgres:///punchclock?host=/var/run/postgresql
public-url: https://clock.example.com                    # how people reach this machine from everywhere
public-addr: ":443"
public-acme-dir: /var/lib/punchclock/acme                # Let's Encrypt gives the certificate
token-jwks: /etc/punchclock/links.json                   # `punchclock link` writes it
seal-key-file: /etc/punchclock/seal.key                  # `punchclock seal-key add` writes it
