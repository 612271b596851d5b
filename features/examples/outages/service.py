"""A service on python-etcd3 with five common jobs. The variable BUG replaces one of its cures by the usual bug."""

import itertools
import os
import sys
import threading
import time
from urllib.parse import urlsplit

import etcd3
import grpc
from etcd3 import etcdrpc

BUGS = (
    "lead-until-told", "register-once", "watch-from-now", "skip-compacted", "no-leader-check",
    "serializable-read", "no-keepalive", "blind-retry", "log-in-once",
)
BUG = os.environ.get("BUG", "")
TTL = 8
TIMEOUT = 3
PAUSE = 0.5
ERRORS = (etcd3.Etcd3Exception, grpc.RpcError)


def say(line):
    sys.stdout.write(line + "\n")  # one write, so that the lines of the threads do not mix


class Job:
    """A task with a connection of its own. After an error it goes on at the next member, with a new login."""

    login = None

    def connect(self, url):
        options = [("grpc.use_local_subchannel_pool", 1), ("grpc.enable_http_proxy", 0)]
        if BUG != "no-keepalive":
            # Only a ping tells a silent connection from a quiet watch. etcd allows one every 5 seconds.
            options += [("grpc.keepalive_time_ms", 10000), ("grpc.keepalive_timeout_ms", TIMEOUT * 1000),
                        ("grpc.http2.max_pings_without_data", 0)]
        return etcd3.client(url.hostname, url.port, timeout=TIMEOUT, grpc_options=options)

    def log_in(self, etcd):
        if "ETCDCTL_USER" in os.environ and not (BUG == "log-in-once" and self.login):
            name, password = os.environ["ETCDCTL_USER"].split(":", 1)
            request = etcdrpc.AuthenticateRequest(name=name, password=password)
            self.login = (("token", etcdrpc.AuthStub(etcd.channel).Authenticate(request, 2 * TIMEOUT).token),)
        etcd.metadata = self.login

    def run(self):
        for url in itertools.cycle(os.environ["ETCDCTL_ENDPOINTS"].split(",")):
            try:
                with self.connect(urlsplit(url)) as etcd:
                    self.log_in(etcd)
                    while True:
                        self.work(etcd)
                        time.sleep(PAUSE)
            except ERRORS as error:
                say(f"{type(self).__name__}: {error.details() if isinstance(error, grpc.Call) else error}")
                time.sleep(PAUSE)


class ConfigWatcher(Job):
    """Prints every value under config/."""

    next_revision = None

    def work(self, etcd):
        if self.next_revision is None:
            listing = etcd.get_prefix_response("config/")
            for item in listing.kvs:
                say(f"{item.key.decode()} = {item.value.decode()}")
            self.next_revision = listing.header.revision + 1
        start = 0 if BUG == "watch-from-now" else self.next_revision
        create = etcdrpc.WatchCreateRequest(key=b"config/", range_end=b"config0", start_revision=start)
        # With this header, a member that loses its leader ends the watch.
        headers = (etcd.metadata or ()) + (() if BUG == "no-leader-check" else (("hasleader", "true"),))
        requests = iter([etcdrpc.WatchRequest(create_request=create)])
        for response in etcdrpc.WatchStub(etcd.channel).Watch(requests, metadata=headers):
            if response.compact_revision:
                # The missed events are gone, so only a new listing makes the copy complete.
                self.next_revision = response.compact_revision if BUG == "skip-compacted" else None
                return
            if response.canceled:
                raise etcd3.Etcd3Exception(response.cancel_reason)
            for event in response.events:
                say(f"{event.kv.key.decode()} = {event.kv.value.decode()}")
                self.next_revision = event.kv.mod_revision + 1


class FlagPoller(Job):
    """Prints the number of keys under flags/ when it changes."""

    count = None

    def work(self, etcd):
        request = etcdrpc.RangeRequest(key=b"flags/", range_end=b"flags0", serializable=BUG == "serializable-read")
        count = etcd.kvstub.Range(request, TIMEOUT, metadata=etcd.metadata).count
        if count != self.count:
            say(f"{count} flags")
        self.count = count


def renew(etcd, lease):
    """Returns whether the lease still exists."""
    return next(etcd.refresh_lease(lease)).TTL > 0


class Registrar(Job):
    """Keeps the key services/app on a lease."""

    lease = None

    def work(self, etcd):
        if self.lease and (renew(etcd, self.lease) or BUG == "register-once"):
            return
        lease = etcd.lease(TTL).id
        etcd.put("services/app", "here", lease)
        self.lease = lease


class Leader(Job):
    """Leads while the key leader is on its lease."""

    lease = None
    has_waited = False

    def work(self, etcd):
        if not self.lease and etcd.get("leader")[0]:
            if not self.has_waited:
                say("waiting")
            self.has_waited = True
        elif not self.lease:
            lease = etcd.lease(TTL).id
            txn = etcd.transactions
            if etcd.transaction([txn.create("leader") == 0], [txn.put("leader", "taken", lease)], [])[0]:
                self.lease = lease
                say("leading")
        else:
            # A keepalive times out well before the lease can expire, and without a response it may not go on.
            keeps_leading = BUG == "lead-until-told"
            try:
                keeps_leading = renew(etcd, self.lease)
            finally:
                if not keeps_leading:
                    self.lease = None
                    say("stepped down")


class Counter(Job):
    """Adds one to the key counter again and again, and compares it with the number of its additions."""

    expected = None
    attempt = None

    def work(self, etcd):
        # A write without a response may have been applied. Sent again with its first comparison, it cannot count twice.
        if self.attempt is None or BUG == "blind-retry":
            value, item = etcd.get("counter")
            self.attempt = (int(value or 0) + 1, item.mod_revision if item else 0)
        value, revision = self.attempt
        self.expected = self.expected or value
        txn = etcd.transactions
        etcd.transaction([txn.mod("counter") == revision], [txn.put("counter", str(value))], [])
        say(f"counted {value}" if value == self.expected else f"ERROR: the counter is {value}, not {self.expected}")
        self.expected, self.attempt = value + 1, None


if BUG and BUG not in BUGS:
    sys.exit(f"there is no bug {BUG}: use one of {', '.join(BUGS)}")
for job in [Leader] if "standby" in sys.argv else [ConfigWatcher, FlagPoller, Registrar, Counter, Leader]:
    threading.Thread(target=job().run).start()
