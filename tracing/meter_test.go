package tracing

import (
	"context"
	"maps"
	"testing"

	"go.opentelemetry.io/otel/metric"
	sdkmetric "go.opentelemetry.io/otel/sdk/metric"
	"go.opentelemetry.io/otel/sdk/metric/metricdata"
)

func TestAMeterReportsWhatItObservesUntilItStops(t *testing.T) {
	reader := sdkmetric.NewManualReader()
	meter := NewMeter(sdkmetric.NewMeterProvider(sdkmetric.WithReader(reader)), "part")
	meter.Counters("part.punches", "{punch}", "Punches.").With().Add(3)
	meter.ReadGauge("part.memory", "By", "Memory.", func() int64 { return 5 })
	length := meter.Int64ObservableGauge("part.length", "{punch}", "Length.")
	stop := meter.Observe(func(_ context.Context, o metric.Observer) { o.ObserveInt64(length, 7) }, length)

	want := map[string]int64{"part.punches {punch} Punches.": 3, "part.memory By Memory.": 5, "part.length {punch} Length.": 7}
	for range 2 {
		var collected metricdata.ResourceMetrics
		if err := reader.Collect(t.Context(), &collected); err != nil {
			t.Fatal(err)
		}
		got := make(map[string]int64)
		for _, m := range collected.ScopeMetrics[0].Metrics {
			key := m.Name + " " + m.Unit + " " + m.Description
			switch data := m.Data.(type) {
			case metricdata.Sum[int64]:
				got[key] = data.DataPoints[0].Value
			case metricdata.Gauge[int64]:
				got[key] = data.DataPoints[0].Value
			}
		}
		if !maps.Equal(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
		stop()
		delete(want, "part.length {punch} Length.")
	}
}

func TestAMalformedNameOfAMetricPanics(t *testing.T) {
	defer func() {
		if recover() == nil {
			t.Error("a name with a space was accepted")
		}
	}()
	NewMeter(sdkmetric.NewMeterProvider(), "part").Int64Counter("part punches", "{punch}", "Punches.")
}
