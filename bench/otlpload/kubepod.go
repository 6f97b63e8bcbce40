package main

import (
	"fmt"
	"math"
	"math/rand"
	"slices"
	"strings"
)

const (
	podsPerWorkload = 10
	podsPerNode     = 50
)

// A curve gives a series' value from its pod's age in scrapes. It has no state, so a run can start at any scrape.
type curve struct {
	base, perScrape, noise, unit float64
	seed                         uint64
}

func (c curve) at(age int) float64 {
	x := (c.seed + uint64(age)) * 0x9e3779b97f4a7c15
	x = (x ^ x>>31) * 0xbf58476d1ce4e5b9
	units := math.Floor(c.base + c.perScrape*float64(age+1) + c.noise*float64(x>>40)/(1<<24))
	if c.unit < 1 {
		return units / math.Round(1/c.unit)
	}
	return units * c.unit
}

type kubeSeries struct {
	name   string
	labels []byte // encoded, and shared between series
	curve
}

// A kubeTarget has the series that one scrape target exposes about one pod.
type kubeTarget struct {
	labels []string // of all its series; in OTLP, the resource
	born   int
	series []kubeSeries
}

// A kubePod has 200 series, from three scrape targets.
type kubePod struct {
	name                 string
	cadvisor, state, app kubeTarget
}

func with(pairs []string, more ...string) []string { return slices.Concat(pairs, more) }

// newPod returns the pod that starts in a slot at the scrape born.
func (k *kubeConfig) newPod(slot, born int) *kubePod {
	random := rand.New(rand.NewSource(k.seed<<48 + int64(born)<<24 + int64(slot)))
	hex := func(digits int) string {
		raw := make([]byte, (digits+1)/2)
		random.Read(raw)
		return fmt.Sprintf("%x", raw)[:digits]
	}
	constant := func(value float64) curve { return curve{base: value, unit: 1} }
	gauge := func(most, unit float64) curve {
		base := most * (0.1 + random.Float64())
		return curve{base: base, noise: base / 50, unit: unit, seed: random.Uint64()}
	}
	counter := func(perSecond, unit float64) curve {
		step := perSecond * k.interval.Seconds() * (0.1 + random.Float64())
		return curve{perScrape: step, noise: step / 10, unit: unit, seed: random.Uint64()}
	}

	number, host := slot/podsPerWorkload, slot%k.nodes()
	workload, namespace := fmt.Sprint("service-", number), fmt.Sprint("team-", number*podsPerWorkload*k.namespaces/k.pods)
	replicaSet := fmt.Sprintf("%s-%010x", workload, uint64(number<<20+born+1)*0x9e3779b97f4a7c15>>24)
	p := &kubePod{name: replicaSet + "-" + hex(4) + fmt.Sprint(slot%podsPerWorkload)}
	uid := strings.Join([]string{hex(8), hex(4), hex(4), hex(4), hex(12)}, "-")
	node, hostIP := fmt.Sprintf("ip-10-0-%d-%d.eu-west-1.compute.internal", host/250, host%250), fmt.Sprintf("10.0.%d.%d", host/250, host%250)
	podIP := fmt.Sprintf("10.%d.%d.%d", 1+random.Intn(250), slot/250, slot%250)
	cgroup := "/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod" + strings.ReplaceAll(uid, "-", "_") + ".slice/cri-containerd-"

	common := []string{"cluster", "production", "prometheus", "monitoring/k8s", "namespace", namespace, "pod", p.name}
	p.cadvisor = kubeTarget{born: born, labels: with(common, "job", "kubelet", "service", "kubelet", "endpoint", "https-metrics", "metrics_path", "/metrics/cadvisor", "instance", hostIP+":10250", "node", node)}
	p.state = kubeTarget{born: born, labels: with(common, "job", "kube-state-metrics", "service", "kube-state-metrics", "endpoint", "http", "instance", "10.255.0.1:8080", "uid", uid)}
	p.app = kubeTarget{born: born, labels: with(common, "job", workload, "service", workload, "endpoint", "metrics", "instance", podIP+":8080", "container", "app")}

	add := func(to *kubeTarget, pairs []string, prefix, suffixes string, values func() curve) {
		labels := k.seriesLabels(to, pairs)
		for suffix := range strings.FieldsSeq(suffixes) {
			to.series = append(to.series, kubeSeries{prefix + suffix, labels, values()})
		}
	}
	zero, one := func() curve { return constant(0) }, func() curve { return constant(1) }
	cpu, bytes, events := func() curve { return counter(500_000, 1e-6) }, func() curve { return counter(100_000, 1) }, func() curve { return counter(20, 1) }
	memory, few := func() curve { return gauge(100_000, 4096) }, func() curve { return gauge(60, 1) }
	limit := func() curve { return constant(float64(int(1) << (28 + number%4))) }
	states := func(pairs []string, name, label, values string) {
		for i, value := range strings.Fields(values) {
			add(&p.state, with(pairs, label, value), "kube_pod_status_", name, func() curve { return constant(float64(1 - min(i, 1))) })
		}
	}

	for _, container := range []string{"app", "proxy"} {
		id, image := hex(64), fmt.Sprintf("images.example/%s/%s-%s:1.%d.0", namespace, workload, container, born)
		c := []string{"container", container, "id", cgroup + id + ".scope", "name", id, "image", image}
		add(&p.cadvisor, with(c, "cpu", "total"), "container_cpu_", "usage_seconds_total", cpu)
		add(&p.cadvisor, c, "container_cpu_", "user_seconds_total system_seconds_total", cpu)
		add(&p.cadvisor, c, "container_cpu_cfs_", "periods_total throttled_periods_total", events)
		add(&p.cadvisor, c, "container_memory_", "working_set_bytes usage_bytes rss cache", memory)
		add(&p.cadvisor, c, "container_", "memory_swap memory_failcnt oom_events_total", zero)
		add(&p.cadvisor, c, "container_", "threads processes sockets file_descriptors", few)
		add(&p.cadvisor, c, "container_", "spec_memory_limit_bytes memory_max_usage_bytes threads_max spec_cpu_shares", limit)
		add(&p.cadvisor, with(c, "device", "/dev/nvme0n1"), "container_fs_", "reads_total reads_bytes_total", zero)
		add(&p.cadvisor, with(c, "device", "/dev/nvme0n1"), "container_fs_", "writes_total writes_bytes_total", bytes)
		for _, scope := range []string{"container", "hierarchy"} {
			add(&p.cadvisor, with(c, "failure_type", "pgfault", "scope", scope), "container_memory_", "failures_total", events)
			add(&p.cadvisor, with(c, "failure_type", "pgmajfault", "scope", scope), "container_memory_", "failures_total", zero)
		}
		s := []string{"container", container}
		add(&p.state, with(s, "image", image, "container_id", "containerd://"+id), "kube_pod_container_", "info", one)
		add(&p.state, s, "kube_pod_container_status_", "ready running", one)
		add(&p.state, s, "kube_pod_container_status_", "restarts_total waiting terminated", zero)
		add(&p.state, with(s, "node", node, "resource", "cpu", "unit", "core"), "kube_pod_container_resource_", "requests limits", one)
		add(&p.state, with(s, "node", node, "resource", "memory", "unit", "byte"), "kube_pod_container_resource_", "requests limits", limit)
	}
	id := hex(64)
	network := []string{"id", cgroup + id + ".scope", "name", id, "image", "images.example/pause:3.9", "interface", "eth0"}
	for _, prefix := range []string{"container_network_receive_", "container_network_transmit_"} {
		add(&p.cadvisor, network, prefix, "bytes_total packets_total", bytes)
		add(&p.cadvisor, network, prefix, "errors_total packets_dropped_total", zero)
	}

	s := []string{"container", "kube-state-metrics"}
	add(&p.state, with(s, "node", node, "host_ip", hostIP, "pod_ip", podIP, "host_network", "false", "created_by_kind", "ReplicaSet", "created_by_name", replicaSet), "kube_pod_", "info", one)
	add(&p.state, with(s, "owner_kind", "ReplicaSet", "owner_name", replicaSet, "workload", workload), "kube_pod_", "owner", one)
	states(s, "phase", "phase", "Running Pending Succeeded Failed Unknown")
	states(s, "reason", "reason", "Evicted NodeAffinity NodeLost Shutdown UnexpectedAdmissionError")
	states(s, "ready scheduled", "condition", "true false unknown")

	for route := range strings.FieldsSeq("orders orders/{id} cart cart/items users/{id} search health") {
		r, count := []string{"method", "GET", "code", "200", "route", "/api/v1/" + route}, counter(50, 1)
		slowness := 0.3 + 0.4*random.Float64()
		for i, le := range strings.Fields("0.005 0.01 0.025 0.05 0.1 0.25 0.5 1.0 2.5 5.0 10.0 +Inf") {
			bucket := count
			if le != "+Inf" {
				share := 1 - math.Pow(slowness, float64(i+1))
				bucket.perScrape, bucket.noise = share*count.perScrape, share*count.noise
			}
			add(&p.app, with(r, "le", le), "http_request_duration_seconds_", "bucket", func() curve { return bucket })
		}
		add(&p.app, r, "http_request_duration_seconds_", "sum", cpu)
		add(&p.app, r, "http_request_duration_seconds_", "count", func() curve { return count })
	}
	return p
}
