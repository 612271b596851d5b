# This file describes the lab that `labctl up` and `vagrant up` create. Every key is optional, and shows its default.
# docs/reference/lab-yaml.md lists all keys, and `labctl doctor` checks this file.

# Where the nodes run: local (as processes), netns, docker, vagrant or cloud.
driver: local

# The server that the nodes run: turtled, etcd (the one on your PATH), or a release such as etcd@3.6.
engine: turtled

# The initial cluster token. Two labs on the same addresses need different tokens, or their nodes would mix.
token: etcd-cluster

# The Java heap of each turtled.
heap: 256m

# Every node listens on these two ports.
ports: { client: 2379, peer: 2380 }

# The Vagrant box that the machines boot, unless you have built the Packer image. It may also be { url: URL }.
box: centos/stream10

# A node has the address `local` as a process, and the address `vm` as a machine, container or namespace.
# `nodes: 3` is short for this list.
nodes:
  - { name: turtle1, local: 127.0.0.2, vm: 10.0.0.2 }
  - { name: turtle2, local: 127.0.0.3, vm: 10.0.0.3 }
  - { name: turtle3, local: 127.0.0.4, vm: 10.0.0.4 }
