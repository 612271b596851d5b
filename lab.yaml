# The default lab. `labctl doctor` validates it; docs/reference/lab-yaml.md lists all keys.
driver: local          # where nodes run: local (processes) | netns | docker | vagrant | cloud
engine: turtled        # the server: turtled | etcd (if installed) | etcd@3.6 (that release)
token: etcd-cluster    # initial cluster token; separates labs that use the same addresses
heap: 256m             # Java heap of each turtled
ports: { client: 2379, peer: 2380 }
box: centos/stream10   # Vagrant box if there is no Packer image; or { url: URL } of a file or catalog
nodes:                 # local: the loopback address of the process; vm: the address of the machine.
                       # These are the defaults, so `nodes: 3` is equivalent.
  - { name: turtle1, local: 127.0.0.2, vm: 10.0.0.2 }
  - { name: turtle2, local: 127.0.0.3, vm: 10.0.0.3 }
  - { name: turtle3, local: 127.0.0.4, vm: 10.0.0.4 }
