# The nodes of one region. A cluster of another region has a release of its own.

# Region that these nodes serve, such as eu-west. Required.
region: ""

image:
  repository: ghcr.io/punchclock/punchclock
  tag: "" # the version of the chart
  pullPolicy: IfNotPresent
imagePullSecrets: []

# Three nodes outlive an upgrade and the loss of one machine at the same time.
replicas: 3

# Keys of the settings file of `punchclock node`. Write numbers above 999999 in quotes: Helm makes 1e+06 of them.
# token-jwks is required. Add the nodes of other regions to gossip-seeds; they must reach these pods at 7400 and 7946.
settings:
  deployment: punchclock
  gossip-seeds: []
  # Kubernetes takes a pod out of its Services within seconds. The node serves meanwhile, then finishes its punches.
  drain-delay: 15s
  punch-timeout: 15s
  shutdown-timeout: 35s

# Kubernetes kills a node after this time. It must be longer than shutdown-timeout.
terminationGracePeriodSeconds: 45

# Names of Secrets that you make.
secrets:
  # ca.crt, tls.crt and tls.key, as cert-manager writes them. Each node has this certificate for other nodes. Its URI is
  # spiffe://DEPLOYMENT/node/REGION.
  node: punchclock-node
  # gossip.keys: one base64 key in each line, equal in all regions.
  gossip: punchclock-gossip
  # url, and the files that the url names, such as sslrootcert=/secrets/database/ca.crt.
  database: punchclock-database
  # tls.crt and tls.key of the public API. Without it nodes speak plain HTTP, for an ingress in front of them.
  public: ""
  # url for the role punchclock_migrator. With it, `punchclock migrate` runs before each installation and upgrade, and
  # `punchclock retention apply` every night.
  migrator: ""
  # password for the SMTP server. Add mail-password-file: /secrets/mail/password to the settings.
  mail: ""
  # seal.key from `punchclock seal-key add`, equal in all regions. With it closed pay periods are sealed. Keep a copy
  # outside the cluster. Pods load a changed Secret without a restart.
  seal: ""

service:
  type: ClusterIP
  port: 80
  annotations: {}

# Variables of the containers, such as OTEL_EXPORTER_OTLP_ENDPOINT.
env: []

resources:
  requests:
    cpu: "1"
    memory: 512Mi
  limits:
    memory: 2Gi # a node holds 512 MiB of punches without an answer at most, and 20,000 connections

nodeSelector: {}
tolerations: []
podAnnotations: {}

# For the operator of Prometheus: a ServiceMonitor, and all alerts.
monitoring:
  enabled: false
  labels: {} # by which your Prometheus selects them
