title: Orders vanish and come back
minutes: 6
start:
  waiting:
    turtle1: { initial-cluster: "turtle1={turtle1.peer}" }
    turtle2: { initial-cluster: "{peers}" }
    turtle3: { initial-cluster: "{peers}" }
  then:
    - launch: turtle1
    - launch: turtle2
    - launch: turtle3
    - { place-orders: turtle3, times: 8 }
    - place-orders: turtle1
    - { place-orders: turtle3, times: 8 }
    - place-orders: turtle1
    - { place-orders: turtle3, times: 8 }
    - place-orders: turtle1
incident:
  par-steps: 6
  canary: turtle3
  symptoms:
    - now: { clusters: 2, healthy: 3 }
      else: There should be two healthy clusters.
  check:
    - not-now: { clusters: at least 2 }
      else: Writes are acknowledged, but orders still vanish and come back.
  hints:
    - Read orders/ with --prefix at each turtle by itself. Who leads?
    - Compare cluster_id in `labctl ctl endpoint status -w json`.
    - Copy the orders that only turtle1 has to turtle3. Then `labctl replace turtle1`.
  solve:
    - replay-orders: turtle3
    - labctl replace turtle1
  signs:
    - command: labctl status
      matches: status
      shows: two cluster IDs
    - command: labctl ctl endpoint status -w json
      matches: endpoint status
      shows: two cluster IDs, and revisions far apart
