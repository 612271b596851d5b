title: Caches are stale, no errors at all
minutes: 6
needs: [restore]
start:
  nodes: 3
  keys: { shop/price: "10" }
  then:
    - { place-orders: turtle1, times: 4 }
    - labctl ctl --endpoints {turtle1} snapshot save "{scratch}/yesterday.db"
    - { place-orders: turtle1, times: 2 }
    - { overwrite: shop/visitors, times: 1000 }   # the canary needs longer than par to get there again
    - labctl ctl put shop/price 12
    - cache-price: turtle1
    - etcdutl snapshot restore "{scratch}/yesterday.db" --data-dir "{scratch}/turtle1" --name turtle1 --initial-cluster {peers} --initial-advertise-peer-urls {turtle1.peer}
    - etcdutl snapshot restore "{scratch}/yesterday.db" --data-dir "{scratch}/turtle2" --name turtle2 --initial-cluster {peers} --initial-advertise-peer-urls {turtle2.peer}
    - etcdutl snapshot restore "{scratch}/yesterday.db" --data-dir "{scratch}/turtle3" --name turtle3 --initial-cluster {peers} --initial-advertise-peer-urls {turtle3.peer}
    - labctl stop
    - labctl start turtle1 --data-from "{scratch}/turtle1"
    - labctl start turtle2 --data-from "{scratch}/turtle2"
    - labctl start turtle3 --data-from "{scratch}/turtle3"
    - labctl ctl put shop/price 15
incident:
  par-steps: 3
  loses-orders: true
  symptoms:
    - now: { price: stale, missing-orders: 2, healthy: 3 }
      else: The cluster has not gone back.
  check:
    - not-now: { price: stale }
      else: Writes are acknowledged, but the shop does not follow the price.
  hints:
    - Compare the shop's revision in `labctl incident` with the cluster's.
    - Revisions never go down within one cluster. What else went back with them?
    - Restart the shop. Then write the missing orders again, from the list of acknowledged ones in orders.txt.
  solve:
    - labctl ctl put shop/restart now
    - replay-orders: turtle1
  signs:
    - command: labctl ctl endpoint status -w json
      matches: endpoint status
      shows: a revision below the one that the shop has seen
    - command: labctl ctl get orders/ --prefix --limit 9
      matches: get orders/
      shows: a gap in the numbers
