// One program on etcd's Go client. It logs what happens to it, as lines of JSON. Its first stream is at the first
// endpoint.
//
// Usage: program service|gateway|strict-gateway KEY TTL ENDPOINT...
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"go.etcd.io/etcd/clientv3"
)

func log(event string, key []byte, revision int64) {
	line, _ := json.Marshal(map[string]any{
		"atMs": time.Now().UnixMilli(), "event": event, "key": string(key), "revision": revision,
	})
	fmt.Println(string(line))
}

func main() {
	role, key, endpoints := os.Args[1], os.Args[2], os.Args[4:]
	ttl, _ := strconv.ParseInt(os.Args[3], 10, 64)
	client, err := clientv3.New(clientv3.Config{Endpoints: endpoints[:1]})
	if err != nil {
		panic(err)
	}
	started := func() { client.SetEndpoints(endpoints...) }
	if role == "service" {
		for ; ; time.Sleep(300 * time.Millisecond) {
			serve(client, key, ttl, started)
		}
	}
	go watch(client, key, role == "strict-gateway", started)
	for ; ; time.Sleep(300 * time.Millisecond) {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		if _, err := client.Get(ctx, "/config"); err != nil {
			log("readFailed", nil, 0)
		}
		cancel()
	}
}

func serve(client *clientv3.Client, key string, ttl int64, started func()) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	lease, err := client.Grant(ctx, ttl)
	if err != nil {
		return
	}
	if _, err = client.Put(ctx, key, "up", clientv3.WithLease(lease.ID)); err != nil {
		return
	}
	renewals, _ := client.KeepAlive(context.Background(), lease.ID)
	<-renewals
	started()
	log("registered", nil, 0)
	for range renewals {
	}
	log("lost", nil, 0)
}

func watch(client *clientv3.Client, prefix string, isStrict bool, started func()) {
	ctx := context.Background()
	if isStrict {
		ctx = clientv3.WithRequireLeader(ctx)
	}
	for response := range client.Watch(ctx, prefix, clientv3.WithPrefix(), clientv3.WithCreatedNotify()) {
		if response.Created {
			started()
			log("watching", nil, 0)
		}
		for _, event := range response.Events {
			log(strings.ToLower(event.Type.String()), event.Kv.Key, event.Kv.ModRevision)
		}
	}
	log("ended", nil, 0)
}
