title: We added a machine, now all is down
minutes: 3
needs: [local]
start:
  nodes: 3
  waiting:
    turtle4: { initial-cluster: "{peers}", initial-cluster-state: existing }
  leader: "{node.name}"
  then:
    - { place-orders: "{node.name}", times: 3 }
    - labctl ctl --endpoints {node} member add turtle4 --peer-urls {turtle4.peer}
    - place-orders: "{other.name}"   # so the followers have the new member list
    - erase-disk: "{other.name}"
incident:
  par-steps: 2
  symptoms:
    - now: { leader: none, running: 2, voters: 4 }
      else: There is still a quorum.
  hints:
    - How many members does the cluster have, and what is its quorum?
    - A voter counts from the moment it is added. Which of the stopped turtles can start?
    - Start turtle4. With the quorum back, replace {other.name}.
  solve:
    - labctl start turtle4
    - labctl replace {other.name}
  signs:
    - command: labctl ctl member list
      matches: member list
      shows: four members, one of them unstarted (etcd 3.5's etcdctl times out without a quorum)
    - command: labctl status
      matches: status
      shows: two of four turtles run
