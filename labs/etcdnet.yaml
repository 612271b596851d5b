# Five Docker or Podman containers on the network etcdnet. Start node-a first, then add the others
# with `labctl add`.
#   sudo packaging/container && sudo labctl/bin/labctl up --lab labs/etcdnet.yaml --nodes 1
driver: docker
token: etcd-cluster
nodes:
  - { name: node-a, local: 127.0.10.11, vm: 10.10.10.11 }
  - { name: node-b, local: 127.0.10.12, vm: 10.10.10.12 }
  - { name: node-c, local: 127.0.10.13, vm: 10.10.10.13 }
  - { name: node-d, local: 127.0.10.14, vm: 10.10.10.14 }
  - { name: node-e, local: 127.0.10.15, vm: 10.10.10.15 }
