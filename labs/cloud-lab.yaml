# Three nodes in the cloud subnet 10.0.0.0/24. AWS reserves the first four addresses of a subnet.
driver: cloud
nodes:
  - { name: turtle1, vm: 10.0.0.11 }
  - turtle2
  - turtle3
