title: Requests time out, but only for some clients
minutes: 3
needs: [disk-faults]
start:
  nodes: 3
  leader: "{other.name}"
  then:
    - labctl fault add disk-slow {node.name} 1200ms
    - { place-orders: "{other.name}", times: 5 }
incident:
  par-steps: 1
  canary: "{node.name}"
  symptoms:
    - now: { node: "{node.name}", metric: etcd_disk_wal_fsync_duration_seconds_sum, amount: at least 2 }
      else: Its WAL syncs were quick.
  check:
    - now: { fault: not disk-slow }
      else: Writes are acknowledged, but the cause is still there, and some clients would wait as before.
  hints:
    - Time a request at each endpoint. Then read the warnings in the log of the turtle that is slow.
    - Compare wal_fsync_duration_seconds in {node}/metrics and {other}/metrics. The sum divided by the count is the mean.
    - "Each fsync of {node.name} takes over a second. Repair its disk: `labctl fault heal disk-slow {node.name}`."
  solve:
    - labctl fault heal disk-slow {node.name}
  signs:
    - command: labctl logs {node.name}
      matches: logs
      shows: the warning "slow fdatasync" (in etcd 3.4, "sync duration of"), which the others do not log
    - command: curl -s {node}/metrics | grep wal_fsync_duration
      matches: metrics
      shows: syncs that took between one and two seconds; at the others, milliseconds
