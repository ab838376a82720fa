// Package chart_test renders the Helm chart with Helm itself and reads its objects with the types of Kubernetes. It needs
// no cluster.
package chart_test

import (
	"bytes"
	"io"
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	"go.yaml.in/yaml/v4"
	"helm.sh/helm/v4/pkg/chart/common"
	"helm.sh/helm/v4/pkg/chart/common/util"
	"helm.sh/helm/v4/pkg/chart/v2/lint"
	"helm.sh/helm/v4/pkg/chart/v2/lint/support"
	"helm.sh/helm/v4/pkg/chart/v2/loader"
	"helm.sh/helm/v4/pkg/engine"
	apps "k8s.io/api/apps/v1"
	batch "k8s.io/api/batch/v1"
	core "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/client-go/kubernetes/scheme"
)

// everything switches on all parts of the chart.
func everything() map[string]any {
	return map[string]any{
		"region":     "eu-west",
		"settings":   map[string]any{"token-jwks": "https://id.example.com/jwks.json", "gossip-seeds": []any{"10.2.0.1:7946"}},
		"secrets":    map[string]any{"public": "punchclock-public", "migrator": "punchclock-migrator", "seal": "punchclock-seal"},
		"monitoring": map[string]any{"enabled": true, "labels": map[string]any{"release": "prometheus"}},
		"env":        []any{map[string]any{"name": "OTEL_TRACES_EXPORTER", "value": "otlp"}},
	}
}

func TestChartIsCleanForHelm(t *testing.T) {
	for _, m := range lint.RunAll(".", everything(), "clock").Messages {
		if m.Severity > support.InfoSev {
			t.Error(m)
		}
	}
}

// render returns the objects by kind and name. A field that Kubernetes does not know fails the test.
func render(t *testing.T, values map[string]any) map[string]runtime.Object {
	t.Helper()
	c, err := loader.Load(".")
	if err != nil {
		t.Fatal(err)
	}
	all, err := util.ToRenderValues(c, values, common.ReleaseOptions{Name: "punchclock", Namespace: "clock", IsInstall: true}, nil)
	if err != nil {
		t.Fatal(err)
	}
	files, err := engine.Engine{}.RenderWithContext(t.Context(), c, all)
	if err != nil {
		t.Fatal(err)
	}
	decoder := serializer.NewCodecFactory(scheme.Scheme, serializer.EnableStrict).UniversalDeserializer()
	objects := make(map[string]runtime.Object)
	for name, content := range files {
		documents := yaml.NewDecoder(strings.NewReader(content))
		for {
			var document map[string]any
			if err := documents.Decode(&document); err == io.EOF {
				break
			} else if err != nil {
				t.Fatalf("%s: %v\n%s", name, err, content)
			}
			if document == nil {
				continue
			}
			key := document["kind"].(string) + " " + document["metadata"].(map[string]any)["name"].(string)
			if strings.HasPrefix(document["apiVersion"].(string), "monitoring.coreos.com/") {
				objects[key] = nil // Kubernetes has no types for them
				continue
			}
			var text bytes.Buffer
			if err := yaml.NewEncoder(&text).Encode(document); err != nil {
				t.Fatal(err)
			}
			object, _, err := decoder.Decode(text.Bytes(), nil, nil)
			if err != nil {
				t.Errorf("%s: %v\n%s", key, err, &text)
			}
			objects[key] = object
		}
	}
	return objects
}

func TestObjectsAreThoseOfKubernetes(t *testing.T) {
	objects := render(t, everything())
	for _, key := range []string{
		"ConfigMap punchclock", "Deployment punchclock", "PodDisruptionBudget punchclock", "Service punchclock", "Service punchclock-nodes",
		"Job punchclock-migrate", "CronJob punchclock-retention",
		"ServiceMonitor punchclock", "PrometheusRule punchclock-alerts", "PrometheusRule punchclock-recording",
	} {
		if _, found := objects[key]; !found {
			t.Errorf("there is no %s", key)
		}
		delete(objects, key)
	}
	if len(objects) > 0 {
		t.Errorf("unexpected: %v", objects)
	}
	if few := render(t, map[string]any{"region": "eu-west"}); len(few) != 5 {
		t.Errorf("without options there are %v, want 5 objects", few)
	}
}

// TestPodsDrain compares the times of a pod with those of its node: Kubernetes must neither kill a node that drains, nor
// send it punches after it has left.
func TestPodsDrain(t *testing.T) {
	objects := render(t, everything())
	var settings struct {
		Drain    time.Duration `yaml:"drain-delay"`
		Punch    time.Duration `yaml:"punch-timeout"`
		Shutdown time.Duration `yaml:"shutdown-timeout"`
		Seeds    []string      `yaml:"gossip-seeds"`
	}
	if err := yaml.Unmarshal([]byte(objects["ConfigMap punchclock"].(*core.ConfigMap).Data["node.yaml"]), &settings); err != nil {
		t.Fatal(err)
	}
	pod := objects["Deployment punchclock"].(*apps.Deployment).Spec.Template.Spec
	kill, probe := time.Duration(*pod.TerminationGracePeriodSeconds)*time.Second, pod.Containers[0].ReadinessProbe
	noticed := time.Duration(probe.PeriodSeconds*probe.FailureThreshold) * time.Second
	if kill <= settings.Shutdown || settings.Shutdown < settings.Drain+settings.Punch || settings.Drain < noticed {
		t.Errorf("killed after %s, want more than %+v; not ready after %s, want at most drain-delay", kill, settings, noticed)
	}
	if len(settings.Seeds) != 2 || settings.Seeds[1] != "punchclock-nodes.clock.svc:7946" {
		t.Errorf("the seeds are %v, want the other region's and the Service of these nodes", settings.Seeds)
	}
	if pod.EnableServiceLinks == nil || *pod.EnableServiceLinks {
		t.Error("Kubernetes would set PUNCHCLOCK_PORT, and a node refuses it")
	}
}

func TestTheSealKeyIsOptional(t *testing.T) {
	settings := func(objects map[string]runtime.Object) string {
		return objects["ConfigMap punchclock"].(*core.ConfigMap).Data["node.yaml"]
	}
	if got := settings(render(t, map[string]any{"region": "eu-west"})); strings.Contains(got, "seal") {
		t.Errorf("the default settings name a seal key that no Secret holds:\n%s", got)
	}
	objects := render(t, everything())
	if got := settings(objects); !strings.Contains(got, "\nseal-key-file: /secrets/seal/seal.key\n") {
		t.Errorf("the settings lack the key file:\n%s", got)
	}
	pod := objects["Deployment punchclock"].(*apps.Deployment).Spec.Template.Spec
	// A mount with a subPath would not follow a rotation.
	if mounts := pod.Containers[0].VolumeMounts; !slices.ContainsFunc(mounts, func(m core.VolumeMount) bool {
		return m.Name == "seal" && m.MountPath == "/secrets/seal" && m.SubPath == ""
	}) {
		t.Errorf("the mounts are %v, want the whole Secret at /secrets/seal", mounts)
	}
	if !slices.ContainsFunc(pod.Volumes, func(v core.Volume) bool {
		return v.Name == "seal" && v.Secret.SecretName == "punchclock-seal" && *v.Secret.DefaultMode == 0o440
	}) {
		t.Errorf("the volumes are %v, want the Secret punchclock-seal, closed to others", pod.Volumes)
	}
}

func TestPodsWorkWithIPv6AndOnTaintedMachines(t *testing.T) {
	values := everything()
	values["nodeSelector"] = map[string]any{"pool": "clock"}
	values["tolerations"] = []any{map[string]any{"key": "dedicated", "operator": "Exists"}}
	objects := render(t, values)
	job := objects["Job punchclock-migrate"].(*batch.Job).Spec.Template.Spec
	if job.NodeSelector["pool"] != "clock" || len(job.Tolerations) != 1 {
		t.Errorf("the migration has the selector %v and the tolerations %v", job.NodeSelector, job.Tolerations)
	}
	addresses := 0
	for _, variable := range objects["Deployment punchclock"].(*apps.Deployment).Spec.Template.Spec.Containers[0].Env {
		if !strings.Contains(variable.Value, "$(POD_IP)") {
			continue
		}
		addresses++
		for _, ip := range []string{"10.1.2.3", "fd00::1"} {
			if host, _, err := net.SplitHostPort(strings.ReplaceAll(variable.Value, "$(POD_IP)", ip)); host != ip {
				t.Errorf("%s has the host %q (%v), want %s", variable.Name, host, err, ip)
			}
		}
	}
	if addresses != 2 {
		t.Errorf("%d variables have the pod's address, want those of peers and gossip", addresses)
	}
}
