"""A leader election over etcd's JSON gateway: whoever creates a key on a lease is the leader."""

import base64
import http.client
import json
import os
import ssl
import time
import urllib.request
from typing import Any

TTL = 6
KEY = base64.b64encode(b"scheduler/leader").decode()


class Election:
    """A client that tries each endpoint in turn. Its calls raise OSError without a response."""

    def __init__(self) -> None:
        self.endpoints = os.environ["ETCDCTL_ENDPOINTS"].split(",")
        tls = ssl.create_default_context(cafile=os.environ.get("ETCDCTL_CACERT"))
        if "ETCDCTL_CERT" in os.environ:
            tls.load_cert_chain(os.environ["ETCDCTL_CERT"], os.environ["ETCDCTL_KEY"])
        self.opener = urllib.request.build_opener(
            urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=tls)
        )

    def call(self, path: str, request: dict[str, Any]) -> Any:
        url = f"{self.endpoints[0]}/v3/{path}"
        try:
            with self.opener.open(url, json.dumps(request).encode(), timeout=1.5) as response:
                return json.loads(response.readline())
        except (OSError, ValueError, http.client.HTTPException) as error:
            self.endpoints.append(self.endpoints.pop(0))
            raise OSError(f"{url}: {error}") from error

    def campaign(self) -> tuple[str, float]:
        """Waits until it leads. Returns its lease, and when it asked for that."""
        while True:
            asked = time.monotonic()
            try:
                lease = self.call("lease/grant", {"TTL": TTL})["ID"]
                absent = {"key": KEY, "target": "CREATE", "create_revision": 0}
                put = {"request_put": {"key": KEY, "lease": lease}}
                if self.call("kv/txn", {"compare": [absent], "success": [put]}).get("succeeded"):
                    return lease, asked
            except OSError as error:
                print(error)
            time.sleep(0.5)

    def renew(self, lease: str) -> bool:
        """Returns whether the lease still exists."""
        response = self.call("lease/keepalive", {"ID": lease})
        if "result" not in response:
            raise OSError(str(response))
        return "TTL" in response["result"]
