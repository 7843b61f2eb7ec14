// Load for the benchmarks through etcd's Go client, which is what Kubernetes and etcdctl use. Each line of the standard
// input describes one round, and is answered by one line with its result. Connections stay open between rounds.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"math/rand"
	"os"
	"sort"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/clientv3"
	"go.etcd.io/etcd/pkg/transport"
)

type round struct {
	Endpoint        string
	Authority       string // The CA file of an https:// endpoint.
	Call            string // See round.call.
	ClientCount     int
	ConnectionCount int
	KeyCount        int
	ValueBytes      int
	Seconds         float64
	RandomCount     uint64 // If set, the round ends after so many calls, and picks its keys at random.
	WatcherCount    int    // Watches of all keys. The round ends when each has got the last put.
}

type result struct {
	CallsPerSecond float64 `json:"callsPerSecond"`
	P50Ms          float64 `json:"p50Ms"`
	P99Ms          float64 `json:"p99Ms"`
	SlowestMs      float64 `json:"slowestMs"`
	Count          int     `json:"count"`
}

// A call that takes longer ends the benchmark.
const callTimeout = time.Minute

func main() {
	connections := map[string][]*clientv3.Client{}
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		var r round
		err := in.Decode(&r)
		if err == io.EOF {
			return
		}
		check(err)
		for len(connections[r.Endpoint]) < r.ConnectionCount {
			connections[r.Endpoint] = append(connections[r.Endpoint], r.connect())
		}
		check(out.Encode(r.run(connections[r.Endpoint])))
	}
}

func (r round) connect() *clientv3.Client {
	config := clientv3.Config{Endpoints: []string{r.Endpoint}}
	var err error
	if r.Authority != "" {
		config.TLS, err = transport.TLSInfo{TrustedCAFile: r.Authority}.ClientConfig()
		check(err)
	}
	connection, err := clientv3.New(config)
	check(err)
	return connection
}

// run lets each client wait for its answer before it makes the next call.
func (r round) run(connections []*clientv3.Client) result {
	keys := make([]string, r.KeyCount)
	for i := range keys {
		keys[i] = fmt.Sprintf("bench/%d", i)
	}
	value := strings.Repeat("x", r.ValueBytes)
	latencies := make([][]time.Duration, r.ClientCount)
	finishWatches := r.watch()
	start := time.Now()
	end := start.Add(time.Duration(r.Seconds * float64(time.Second)))
	ctx, cancel := context.WithDeadline(context.Background(), end.Add(callTimeout))
	defer cancel()

	var next uint64
	var clients sync.WaitGroup
	for client := range latencies {
		clients.Add(1)
		go func(client int) {
			defer clients.Done()
			for sent := start; sent.Before(end); {
				number := atomic.AddUint64(&next, 1)
				key := keys[number%uint64(len(keys))]
				if r.RandomCount > 0 {
					if number > r.RandomCount {
						return
					}
					key = fmt.Sprintf("growth/%09d", rand.Intn(len(keys)))
				}
				check(r.call(ctx, connections[client%r.ConnectionCount], key, value))
				answered := time.Now()
				latencies[client] = append(latencies[client], answered.Sub(sent))
				sent = answered
			}
		}(client)
	}
	clients.Wait()
	finishWatches()
	return summarize(latencies, time.Since(start))
}

// watch opens the round's watches, and returns the function that waits until they have got every event.
func (r round) watch() (finish func()) {
	const watchersPerConnection, lastKey = 100, "bench/last"
	var connections []*clientv3.Client
	var watchers sync.WaitGroup
	for i := 0; i < r.WatcherCount; i++ {
		if i%watchersPerConnection == 0 {
			connections = append(connections, r.connect())
		}
		connection := connections[len(connections)-1]
		responses := connection.Watch(context.Background(), "bench/", clientv3.WithPrefix(), clientv3.WithCreatedNotify())
		<-responses
		watchers.Add(1)
		go func() {
			defer watchers.Done()
			for response := range responses {
				check(response.Err())
				if string(response.Events[len(response.Events)-1].Kv.Key) == lastKey {
					return
				}
			}
		}()
	}
	return func() {
		if r.WatcherCount == 0 {
			return
		}
		_, err := connections[0].Put(context.Background(), lastKey, "")
		check(err)
		watchers.Wait()
		for _, connection := range connections {
			connection.Close()
		}
	}
}

func (r round) call(ctx context.Context, kv *clientv3.Client, key, value string) (err error) {
	switch r.Call {
	case "put":
		_, err = kv.Put(ctx, key, value)
	case "read":
		_, err = kv.Get(ctx, key)
	case "serializableRead":
		_, err = kv.Get(ctx, key, clientv3.WithSerializable())
	case "readAllByValue":
		_, err = kv.Get(ctx, "", clientv3.WithPrefix(), clientv3.WithSort(clientv3.SortByValue, clientv3.SortAscend))
	default:
		err = fmt.Errorf("unknown call %q", r.Call)
	}
	return err
}

func summarize(byClient [][]time.Duration, elapsed time.Duration) result {
	var all []time.Duration
	for _, latencies := range byClient {
		all = append(all, latencies...)
	}
	sort.Slice(all, func(a, b int) bool { return all[a] < all[b] })
	percentileMs := func(percent int) float64 { return all[(len(all)-1)*percent/100].Seconds() * 1000 }
	return result{float64(len(all)) / elapsed.Seconds(), percentileMs(50), percentileMs(99), percentileMs(100), len(all)}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
