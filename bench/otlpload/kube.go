package main

import (
	"context"
	"errors"
	"fmt"
	"math"
	"net/http"
	"sync"
	"time"
)

// kubeConfig describes a cluster and the scrapes to send. Scrapes are numbered from start.
type kubeConfig struct {
	pods, namespaces                   int
	from, to, batch                    int
	deployAt, deployEvery, deployOneIn int
	start, seed                        int64
	interval                           time.Duration
	otlp                               bool
	url, tenant                        string
}

func cmdKubernetes(ctx context.Context, args []string) error {
	fs := flags("kubernetes")
	var k kubeConfig
	fs.IntVar(&k.pods, "pods", 100, "number of running pods, with 200 series each")
	fs.IntVar(&k.namespaces, "namespaces", 50, "number of namespaces")
	fs.Int64Var(&k.start, "start", time.Now().Unix()-900, "time of scrape 0, in Unix seconds")
	fs.DurationVar(&k.interval, "interval", 30*time.Second, "scrape interval")
	fs.IntVar(&k.from, "from", 0, "first scrape")
	fs.IntVar(&k.to, "to", 1, "scrape after the last")
	fs.IntVar(&k.batch, "batch", 1, "most samples of a series per request; Prometheus sends 1")
	fs.IntVar(&k.deployAt, "deploy-at", math.MaxInt32, "scrape of the first deploy")
	fs.IntVar(&k.deployEvery, "deploy-every", math.MaxInt32, "scrapes between deploys")
	fs.IntVar(&k.deployOneIn, "deploy-one-in", 5, "a deploy replaces the pods of one in this many workloads")
	fs.Int64Var(&k.seed, "seed", 1, "the same seed and options produce the same names and values")
	fs.BoolVar(&k.otlp, "otlp", false, "send OTLP instead of remote write")
	fs.StringVar(&k.url, "url", "", "remote-write or OTLP/HTTP endpoint, on loopback")
	fs.StringVar(&k.tenant, "tenant", "", "value of the header X-Scope-OrgID")
	if err := parse(fs, args); err != nil {
		return err
	}
	if min(k.pods, k.namespaces, k.batch, k.deployEvery, k.deployOneIn, k.to-k.from) < 1 {
		return errors.New("kubernetes: counts must be at least 1, and -to must be above -from")
	}
	if err := checkWriteURL(k.url); err != nil {
		return err
	}
	if err := k.send(ctx); err != nil {
		return err
	}
	fmt.Println(k.newPod(0, k.bornAt(0, k.to-1)).name)
	return nil
}

func (k *kubeConfig) nodes() int { return max(1, k.pods/podsPerNode) }

// bornAt returns the first scrape of the pod that has a slot at a given scrape. Every deploy replaces slot 0.
func (k *kubeConfig) bornAt(slot, scrape int) int {
	if scrape < k.deployAt || slot/podsPerWorkload%k.deployOneIn != 0 {
		return 0
	}
	return scrape - (scrape-k.deployAt)%k.deployEvery
}

// send sends batches of scrapes in order. A batch ends before a deploy.
func (k *kubeConfig) send(ctx context.Context) error {
	if !k.otlp {
		if err := k.post(ctx, k.newPod(0, 0).metadata()); err != nil {
			return err
		}
	}
	running := make([]*kubePod, k.pods)
	for from, to := k.from, 0; from < k.to; from = to {
		for to = from + 1; to < min(from+k.batch, k.to) && k.bornAt(0, to) != to; to++ {
		}
		ended := make([]*kubePod, k.pods)
		for slot, old := range running {
			born := k.bornAt(slot, from)
			if old == nil || born == from {
				running[slot] = k.newPod(slot, born)
			}
			if born == from && from > 0 {
				ended[slot] = k.newPod(slot, k.bornAt(slot, from-1))
			}
		}
		err := errors.Join(k.sendPods(ctx, ended, scrapes{from, from + 1, true}), k.sendPods(ctx, running, scrapes{from, to, false}))
		if err != nil {
			return err
		}
	}
	return nil
}

// sendPods sends the pods node by node, over two connections. It skips empty slots.
func (k *kubeConfig) sendPods(ctx context.Context, slots []*kubePod, batch scrapes) error {
	var senders sync.WaitGroup
	var failures [http.DefaultMaxIdleConnsPerHost]error
	for i := range failures {
		senders.Go(func() {
			var request enc
			for node := i; node < k.nodes() && failures[i] == nil; node += len(failures) {
				failures[i] = k.sendNode(ctx, &request, slots, node, batch)
			}
		})
	}
	senders.Wait()
	return errors.Join(failures[:]...)
}

func (k *kubeConfig) sendNode(ctx context.Context, request *enc, slots []*kubePod, node int, batch scrapes) error {
	samples := 0
	for slot := node; slot < len(slots); slot += k.nodes() {
		if p := slots[slot]; p != nil {
			samples += k.encode(request, &p.state, 0, batch) + k.encode(request, &p.cadvisor, node, batch) + k.encode(request, &p.app, slot, batch)
		}
		if isLast := slot+k.nodes() >= len(slots); samples >= kubeSamplesPerRequest || isLast && samples > 0 {
			if err := k.post(ctx, request.b); err != nil {
				return err
			}
			request.reset()
			samples = 0
		}
	}
	return nil
}
