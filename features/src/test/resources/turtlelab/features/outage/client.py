"""client.py naive|sound MEMBER JOB...: a client of the JSON gateway, without any recovery code or with all of it.

A job is a prefix to watch, `lease`, `empty-lease` or `write`.
Each job begins at the member after that of the one before.
"""

import base64
import http.client
import itertools
import json
import os
import sys
import threading
import time
import urllib.request
from typing import Any

IS_SOUND = sys.argv[1] == "sound"
ENDPOINTS = os.environ["ETCDCTL_ENDPOINTS"].split(",")
OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))
TIMEOUT = 4 if IS_SOUND else None
ERRORS = (OSError, ValueError, KeyError, http.client.HTTPException)


def encode(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def show(item: dict[str, str]) -> None:
    sys.stdout.write(base64.b64decode(item.get("value", "")).decode() + "\n")


class Job:
    def __init__(self, name: str) -> None:
        self.name = name
        self.url = ""
        self.token = ""
        self.revision = 0
        self.lease = ""
        self.stream: Any = None

    def send(self, path: str, body: object) -> Any:
        headers = {"Grpc-Metadata-Hasleader": "true"} if IS_SOUND else {}
        if self.token:
            headers["Authorization"] = self.token
        return OPENER.open(urllib.request.Request(self.url + path, json.dumps(body).encode(), headers), None, TIMEOUT)

    def call(self, path: str, body: object) -> Any:
        with self.send(path, body) as response:
            return json.load(response)

    def run(self, member: int) -> None:
        work = self.watch if self.name.endswith("/") else self.write if self.name == "write" else self.register
        for attempt in itertools.count(member):
            self.url, self.token = ENDPOINTS[attempt % len(ENDPOINTS)], ""
            try:
                if "ETCDCTL_USER" in os.environ:
                    name, password = os.environ["ETCDCTL_USER"].split(":", 1)
                    self.token = self.call("/v3/auth/authenticate", {"name": name, "password": password})["token"]
                while True:
                    work()
            except ERRORS:
                if not IS_SOUND:
                    threading.Event().wait()
                time.sleep(0.2)

    def watch(self) -> None:
        keys = {"key": encode(self.name), "range_end": encode(self.name[:-1] + "0")}
        if not self.revision:
            listing = self.call("/v3/kv/range", keys)
            for item in listing.get("kvs", []):
                show(item)
            self.revision = int(listing["header"]["revision"])
            LISTED.release()
        # The former stream stays open until now, so that there is a watch at any time.
        self.stream = self.send("/v3/watch", {"create_request": {**keys, "start_revision": str(self.revision + 1)}})
        try:
            while True:
                result = json.loads(self.stream.readline())["result"]
                if result.get("canceled"):
                    self.revision = 0
                    raise OSError("the watch was cancelled")
                for event in result.get("events", []):
                    show(event["kv"])
                    self.revision = int(event["kv"]["mod_revision"])
        except TimeoutError:  # a quiet watch cannot be told from a silent connection
            return

    def register(self) -> None:
        if self.lease and "TTL" not in self.call("/v3/lease/keepalive", {"ID": self.lease})["result"]:
            self.lease = ""
            raise OSError("the lease has expired")
        if not self.lease:
            lease = self.call("/v3/lease/grant", {"TTL": 10})["ID"]
            if self.name == "lease":
                self.call("/v3/kv/put", {"key": encode("services/app"), "lease": lease})
            self.lease = lease
        time.sleep(0.5)

    def write(self) -> None:
        self.call("/v3/kv/put", {"key": encode("orders/1")})
        time.sleep(0.5)


LISTED = threading.Semaphore(0)
for position, job in enumerate(sys.argv[3:], int(sys.argv[2])):
    threading.Thread(target=Job(job).run, args=(position,)).start()
    if job.endswith("/"):
        LISTED.acquire()
sys.stdout.write("started\n")
