# Programs on Python's etcd3gw, which uses the JSON gateway of one member. They talk like go/main.go.
#
# usage: etcd3gw_programs.py TTL ENDPOINT...

import collections
import json
import re
import sys
import threading
import time
from urllib.parse import urlsplit

import etcd3gw

SERVICE_COUNT = 6
ttl, endpoint = int(sys.argv[1]), urlsplit(sys.argv[2])
seen = collections.Counter()


def connect():
    return etcd3gw.Etcd3Client(endpoint.hostname, endpoint.port, api_path="/v3/")


def in_background(work, *args):
    threading.Thread(target=work, args=args, daemon=True).start()


def renew(name, lease):
    while True:
        time.sleep(ttl / 3)
        try:
            if lease.refresh() <= 0:
                seen[f"{name} lost its lease"] += 1
                return
        except Exception as error:
            # Other texts hold addresses.
            named = re.search(r"etcdserver: [\w ]+", getattr(error, "detail_text", None) or "")
            seen[f"renewal: {named[0] if named else type(error).__name__}"] = 1


def watch(events):
    for _ in events:
        seen["watch got an event"] += 1


in_background(watch, connect().watch("/config")[0])
lock = etcd3gw.Lock("python", ttl, connect())
assert lock.acquire()
in_background(renew, "holder", lock)
for number in range(SERVICE_COUNT):
    client = connect()
    lease = client.lease(ttl)
    client.put(f"/etcd3gw/services/{number}", "up", lease)
    in_background(renew, "service", lease)
    time.sleep(ttl / 3 / SERVICE_COUNT)
print("ready", flush=True)
for _ in sys.stdin:
    print("seen", json.dumps(seen), flush=True)
