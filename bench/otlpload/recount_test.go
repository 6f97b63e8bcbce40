package main

import (
	"bytes"
	"fmt"
	"strconv"
	"testing"

	collogs "go.opentelemetry.io/proto/otlp/collector/logs/v1"
	colmetrics "go.opentelemetry.io/proto/otlp/collector/metrics/v1"
	coltrace "go.opentelemetry.io/proto/otlp/collector/trace/v1"
	common "go.opentelemetry.io/proto/otlp/common/v1"
	metricspb "go.opentelemetry.io/proto/otlp/metrics/v1"
	resource "go.opentelemetry.io/proto/otlp/resource/v1"
	"google.golang.org/protobuf/proto"
)

// recounter makes Stats from encoded requests with the official message types,
// and so checks the generator's encoder and its counts by another way.
type recounter struct {
	st     *Stats
	c      *counters // for the tokens only
	traces map[[16]byte]struct{}
	ops    map[[3]string]*OpCount
	series map[string]int64 // metric series: last start time
	probes map[string]bool
}

func newRecounter() *recounter {
	r := &recounter{st: newStats(), c: newCounters(&model{}), traces: map[[16]byte]struct{}{}, ops: map[[3]string]*OpCount{}, series: map[string]int64{}, probes: map[string]bool{}}
	for _, a := range probeAttrs {
		r.probes[a] = true
	}
	return r
}

func attr(kvs []*common.KeyValue, key string) string {
	for _, kv := range kvs {
		if kv.Key == key {
			return anyString(kv.Value)
		}
	}
	return ""
}

func anyString(v *common.AnyValue) string {
	switch x := v.GetValue().(type) {
	case *common.AnyValue_StringValue:
		return x.StringValue
	case *common.AnyValue_IntValue:
		return strconv.FormatInt(x.IntValue, 10)
	case *common.AnyValue_DoubleValue:
		return strconv.FormatFloat(x.DoubleValue, 'g', -1, 64)
	case *common.AnyValue_BoolValue:
		return strconv.FormatBool(x.BoolValue)
	}
	return ""
}

func serviceName(r *resource.Resource) string { return attr(r.GetAttributes(), "service.name") }

// decode unmarshals b and makes sure that every byte of it is a known field in
// its shortest form.
func decode(b []byte, m proto.Message) error {
	if err := proto.Unmarshal(b, m); err != nil {
		return err
	}
	if n := proto.Size(m); n != len(b) {
		return fmt.Errorf("request of %d bytes encodes to %d", len(b), n)
	}
	return nil
}

// add counts one request and returns how many items it has.
func (r *recounter) add(sig signal, b []byte) (items int, err error) {
	switch sig {
	case sigTraces:
		m := &coltrace.ExportTraceServiceRequest{}
		if err := decode(b, m); err != nil {
			return 0, err
		}
		return r.addTraces(m, len(b)), nil
	case sigLogs:
		m := &collogs.ExportLogsServiceRequest{}
		if err := decode(b, m); err != nil {
			return 0, err
		}
		return r.addLogs(m, len(b)), nil
	}
	m := &colmetrics.ExportMetricsServiceRequest{}
	if err := decode(b, m); err != nil {
		return 0, err
	}
	return r.addMetrics(m, len(b)), nil
}

func (r *recounter) addTraces(m *coltrace.ExportTraceServiceRequest, size int) (n int) {
	t := &r.st.Traces
	t.Requests++
	t.Bytes += int64(size)
	for _, rs := range m.ResourceSpans {
		svc := serviceName(rs.Resource)
		for _, ss := range rs.ScopeSpans {
			for _, sp := range ss.Spans {
				n++
				t.Spans++
				t.ByService[svc]++
				r.traces[[16]byte(sp.TraceId)] = struct{}{}
				if len(sp.ParentSpanId) == 0 {
					t.RootSpans++
				}
				k := [3]string{svc, sp.Name, kindNames[sp.Kind]}
				if r.ops[k] == nil {
					r.ops[k] = &OpCount{Service: svc, Name: sp.Name, Kind: k[2]}
				}
				r.ops[k].Spans++
				if sp.Status.GetCode() == 2 {
					t.ErrorSpans++
					t.ErrByServ[svc]++
					r.ops[k].Errors++
				}
				for _, ev := range sp.Events {
					if ev.Name == "exception" {
						t.Exceptions++
					} else {
						t.OtherEvents++
					}
				}
				t.Links += int64(len(sp.Links))
				d := int64(sp.EndTimeUnixNano - sp.StartTimeUnixNano)
				for _, p := range durProbes {
					if d > p.ns {
						t.LongerThan[p.name]++
						addTo(t.LongerBySvc, svc, p.name, 1)
					}
				}
				for _, a := range sp.Attributes {
					if r.probes[a.Key] {
						addTo(t.Attributes, a.Key, anyString(a.Value), 1)
					}
				}
				t.PerMinute[minuteKey(int64(sp.StartTimeUnixNano))]++
			}
		}
	}
	return n
}

func (r *recounter) addLogs(m *collogs.ExportLogsServiceRequest, size int) (n int) {
	l := &r.st.Logs
	l.Requests++
	l.Bytes += int64(size)
	for _, rl := range m.ResourceLogs {
		svc := serviceName(rl.Resource)
		for _, sl := range rl.ScopeLogs {
			for _, lr := range sl.LogRecords {
				n++
				l.Records++
				if len(lr.TraceId) > 0 {
					l.Correlated++
				}
				l.BySeverity[lr.SeverityText]++
				l.ByService[svc]++
				addTo(l.BySvcSev, svc, lr.SeverityText, 1)
				l.PerMinute[minuteKey(int64(lr.TimeUnixNano))]++
				switch v := lr.Body.GetValue().(type) {
				case *common.AnyValue_StringValue:
					b := []byte(v.StringValue)
					r.c.stringBody(b)
					if bytes.IndexByte(b, '\n') >= 0 {
						l.MultiLine++
					}
				case *common.AnyValue_KvlistValue:
					l.KVBodies++
					r.leaves(lr.Body)
				}
			}
		}
	}
	return n
}

func (r *recounter) leaves(v *common.AnyValue) {
	switch x := v.GetValue().(type) {
	case *common.AnyValue_StringValue:
		r.c.kvString([]byte(x.StringValue))
	case *common.AnyValue_KvlistValue:
		for _, kv := range x.KvlistValue.Values {
			r.leaves(kv.Value)
		}
	case *common.AnyValue_ArrayValue:
		for _, e := range x.ArrayValue.Values {
			r.leaves(e)
		}
	}
}

func (r *recounter) addMetrics(m *colmetrics.ExportMetricsServiceRequest, size int) (n int) {
	ms := &r.st.Metrics
	ms.Requests++
	ms.Bytes += int64(size)
	for _, rm := range m.ResourceMetrics {
		id := attr(rm.Resource.GetAttributes(), "service.instance.id")
		for _, sm := range rm.ScopeMetrics {
			for _, mt := range sm.Metrics {
				point := func(typ metricType, attrs []*common.KeyValue, start uint64, width int64, exemplars int) {
					n++
					ms.Points++
					ms.PromSample += width
					ms.Exemplars += int64(exemplars)
					ms.ByType[metricTypeNames[typ]]++
					mc := ms.ByMetric[mt.Name]
					if mc == nil {
						mc = &MetricCount{Type: metricTypeNames[typ], Unit: mt.Unit}
						ms.ByMetric[mt.Name] = mc
					}
					mc.Points++
					key := id + "\x00" + mt.Name
					for _, a := range attrs {
						key += "\x00" + a.Key + "\x01" + anyString(a.Value)
					}
					last, ok := r.series[key]
					if !ok {
						ms.Series++
						ms.PromSeries += width
						mc.Series++
					} else if last != int64(start) && (typ == mSum || typ == mHist || typ == mExpHist) {
						ms.Resets++
					}
					r.series[key] = int64(start)
				}
				switch d := mt.Data.(type) {
				case *metricspb.Metric_Gauge:
					for _, p := range d.Gauge.DataPoints {
						point(mGauge, p.Attributes, 0, 1, len(p.Exemplars))
					}
				case *metricspb.Metric_Sum:
					typ := mUpDown
					if d.Sum.IsMonotonic {
						typ = mSum
					}
					for _, p := range d.Sum.DataPoints {
						point(typ, p.Attributes, p.StartTimeUnixNano, 1, len(p.Exemplars))
					}
				case *metricspb.Metric_Histogram:
					for _, p := range d.Histogram.DataPoints {
						point(mHist, p.Attributes, p.StartTimeUnixNano, int64(len(p.BucketCounts))+2, len(p.Exemplars))
					}
				case *metricspb.Metric_ExponentialHistogram:
					for _, p := range d.ExponentialHistogram.DataPoints {
						point(mExpHist, p.Attributes, p.StartTimeUnixNano, 1, len(p.Exemplars))
					}
				}
			}
		}
	}
	return n
}

// stats finishes the count.
func (r *recounter) stats() *Stats {
	r.st.Traces.Traces = int64(len(r.traces))
	for _, o := range r.ops {
		r.st.Traces.Operations = append(r.st.Traces.Operations, *o)
	}
	sortOps(r.st.Traces.Operations)
	for i := range probeBytes {
		*r.st.Logs.Tokens[string(probeBytes[i])] = TokenCount{r.c.word[i], r.c.sub[i], r.c.kvSub[i]}
	}
	r.st.Logs.Needles = r.c.needles
	return r.st
}

// recount counts a data set from its bytes.
func recount(t *testing.T, dir string) *Stats {
	t.Helper()
	rc := newRecounter()
	for _, sig := range allSignals {
		d := open(t, dir, sig)
		for i := range d.n {
			rec := d.record(i)
			if n, err := rc.add(sig, d.payload(rec)); err != nil || n != int(rec.items) {
				t.Fatalf("%s request %d has %d items, the index says %d: %v", sig, i, n, rec.items, err)
			}
		}
	}
	return rc.stats()
}
