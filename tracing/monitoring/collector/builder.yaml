# The parts of the collector, for OpenTelemetry's builder: `make collector`. The distribution otelcol-contrib also has all
# of them.
dist:
  name: otelcol
  description: OpenTelemetry collector for Punchclock
  version: 0.167.0
  output_path: .cache/otelcol
extensions:
  - gomod: github.com/open-telemetry/opentelemetry-collector-contrib/extension/healthcheckextension v0.167.0
  - gomod: github.com/open-telemetry/opentelemetry-collector-contrib/extension/sigv4authextension v0.167.0
receivers:
  - gomod: go.opentelemetry.io/collector/receiver/otlpreceiver v1.73.0
  - gomod: github.com/open-telemetry/opentelemetry-collector-contrib/receiver/prometheusreceiver v0.167.0
processors:
  - gomod: go.opentelemetry.io/collector/processor/memorylimiterprocessor v0.167.0
  - gomod: github.com/open-telemetry/opentelemetry-collector-contrib/processor/tailsamplingprocessor v0.167.0
  - gomod: go.opentelemetry.io/collector/processor/batchprocessor v0.167.0
exporters:
  - gomod: go.opentelemetry.io/collector/exporter/otlphttpexporter v0.167.0
  - gomod: go.opentelemetry.io/collector/exporter/debugexporter v0.167.0
  - gomod: github.com/open-telemetry/opentelemetry-collector-contrib/exporter/awsxrayexporter v0.167.0
  - gomod: github.com/open-telemetry/opentelemetry-collector-contrib/exporter/prometheusremotewriteexporter v0.167.0
providers:
  - gomod: go.opentelemetry.io/collector/confmap/provider/envprovider v1.73.0
  - gomod: go.opentelemetry.io/collector/confmap/provider/fileprovider v1.73.0
# x/exp has no releases, and not every module proxy keeps each of its commits. This is the commit that the Makefile uses.
replaces:
  - golang.org/x/exp => golang.org/x/exp v0.0.0-20261211212107-2c960c75c82f
