title: Reads work, writes do not
minutes: 4
start:
  nodes: 3
  settings: { quota-backend-bytes: 8M }
  then:
    - { place-orders: "{other.name}", times: 3 }
    - fill: shop/report
incident:
  par-steps: 3
  symptoms:
    - now: { alarm: NOSPACE }
      else: The database is not full.
  check:
    - now: { compacted: 5 }          # the first report
      else: Writes are acknowledged, but what stopped them is still there.
  hints:
    - Write a key yourself, and read the response.
    - Compare the size in `labctl ctl endpoint status` with the keys that exist. What else does a turtle keep?
    - Compact the history, defragment, then disarm the alarm.
  solve:
    - labctl ctl compaction --physical {store-revision}
    - labctl ctl defrag
    - labctl ctl alarm disarm
  signs:
    - command: labctl ctl alarm list
      matches: alarm list
      shows: the alarm NOSPACE
    - command: labctl ctl endpoint status
      matches: endpoint status
      shows: a database above its quota
