// Programs on etcd's Go client. Each knows every endpoint, and has its stream at the first one.
// It prints "ready", and for each line of its input what the programs have ended up with.
//
// usage: programs TTL ENDPOINT...
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"strconv"
	"sync"
	"time"

	"go.etcd.io/etcd/clientv3"
	"go.etcd.io/etcd/clientv3/concurrency"
	"go.etcd.io/etcd/etcdserver/api/v3lock/v3lockpb"
)

const serviceCount = 12

var (
	plain     = context.Background()
	strict    = clientv3.WithRequireLeader(plain)
	endpoints = os.Args[2:]
	ttl, _    = strconv.Atoi(os.Args[1])
	guard     sync.Mutex
	// How often each thing has happened.
	seen = map[string]int{}
)

func note(what ...interface{}) {
	guard.Lock()
	defer guard.Unlock()
	seen[fmt.Sprint(what...)]++
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func connect(to ...string) *clientv3.Client {
	client, err := clientv3.New(clientv3.Config{Endpoints: to, DialTimeout: 30 * time.Second})
	must(err)
	return client
}

// The client learns of the other members once its streams are open.
func startAtFirst(start func(*clientv3.Client)) {
	client := connect(endpoints[0])
	start(client)
	client.SetEndpoints(endpoints...)
}

func session(client *clientv3.Client, name string) *concurrency.Session {
	session, err := concurrency.NewSession(client, concurrency.WithTTL(ttl))
	must(err)
	go func() {
		<-session.Done()
		note(name, " lost its lease")
	}()
	return session
}

func watch(name string, ctx context.Context) {
	startAtFirst(func(client *clientv3.Client) {
		responses := client.Watch(ctx, "/config", clientv3.WithCreatedNotify())
		<-responses
		go func() {
			for response := range responses {
				if response.Err() != nil {
					note(name, ": ", response.Err())
				}
				for range response.Events {
					note(name, " got an event")
				}
			}
		}()
	})
}

func lock() {
	startAtFirst(func(client *clientv3.Client) {
		must(concurrency.NewMutex(session(client, "holder"), "/go/lock").Lock(plain))
	})
	// The member's Lock service, with a lease that outlives every fault.
	client := connect(endpoints[0])
	lease, err := client.Grant(plain, 600)
	must(err)
	go func() {
		request := &v3lockpb.LockRequest{Name: []byte("/go/lock"), Lease: int64(lease.ID)}
		_, err := v3lockpb.NewLockClient(client.ActiveConnection()).Lock(strict, request)
		note("waiter stopped waiting: ", err)
	}()
}

func elect() {
	startAtFirst(func(client *clientv3.Client) {
		election := concurrency.NewElection(session(client, "leader"), "/go/election")
		must(election.Campaign(plain, "first"))
		leaders := election.Observe(plain)
		<-leaders
		go func() {
			for range leaders {
			}
			note("observer ended")
		}()
	})
}

func register(number int) {
	startAtFirst(func(client *clientv3.Client) {
		lease := session(client, "service").Lease()
		_, err := client.Put(plain, fmt.Sprint("/go/services/", number), "up", clientv3.WithLease(lease))
		must(err)
	})
}

func main() {
	watch("watch", plain)
	watch("strict watch", strict)
	lock()
	elect()
	// Their renewals fall evenly over the period, a third of the TTL.
	pace := time.NewTicker(time.Duration(ttl) * time.Second / 3 / serviceCount)
	for number := 0; number < serviceCount; number++ {
		register(number)
		<-pace.C
	}
	fmt.Println("ready")
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		guard.Lock()
		text, err := json.Marshal(seen)
		must(err)
		fmt.Println("seen", string(text))
		guard.Unlock()
	}
}
