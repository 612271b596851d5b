# Instance settings for the cloud driver. Copy this file next to lab.yaml. The vm addresses in
# lab.yaml must be in the subnet, excluding its first four: see cloud-lab.yaml.
# Credentials come from AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
api: https://ec2.eu-central-1.amazonaws.com
region: eu-central-1
image: ami-00000000000000000 # built with bootstrap/install.sh
type: t3.small
key: lab                     # name of the SSH key pair
key-file: ~/.ssh/lab.pem     # its private key
user: rocky
subnet: subnet-00000000000000000
groups: [sg-00000000000000000] # allow 22, 2379 and 2380 from here, and the last two between nodes
public-address: true         # false if this host is in the instances' network
zone: eu-central-1a          # optional, as are groups and disk
#disk: 20                    # additional volume in GiB, which the image must mount
