# This file creates one virtual machine for each node in lab.yaml. The manual is docs/guide/vagrant.md, and
# bootstrap/README.md lists the steps of `vagrant up` in their order.
#
#   vagrant up       creates the machines and installs the programs, but starts no daemon
#   labctl start     starts all daemons; on a host without labctl, use `vagrant provision --provision-with start`
#
# These variables change what `vagrant up` creates:
#
#   TURTLES=5              the number of machines: 1, 3, 5 or 7
#   LAB_NET=192.168.56     the network of the machines; under VirtualBox, the host can reach this one directly
#   LAB_BOX=almalinux/10   the box: a name, or the URL of a box file or of a catalog
#   LAB_MEMORY=2048        the memory of each machine, in megabytes
#   LAB_ACCELERATION=none  emulate the CPU, on a host without hardware virtualization (libvirt only, and slow)
Vagrant.require_version ">= 2.3.0"
require_relative "bootstrap/vagrant/plugin"

lab = TurtleLab::LabConfig.load(__dir__)
TurtleLab::ProviderPreflight.warn_of_unknown_virtualbox(lab)

# Gives a machine its memory, its CPUs, and a network adapter on the lab's private network.
def describe_machine(lab, machine, name, address)
  arm = TurtleLab::BoxSelector.new(lab).arm?
  machine.vm.hostname = name
  # Vagrant would write the address into an ifcfg file, which CentOS Stream 10 ignores. bootstrap/network.sh sets it.
  machine.vm.network :private_network,
    ip: address, netmask: "255.255.255.0", auto_config: false,
    virtualbox__intnet: lab.host_only? ? false : lab.internal_network,
    libvirt__network_name: lab.network_name, libvirt__forward_mode: "none",
    libvirt__dhcp_enabled: false

  machine.vm.provider :virtualbox do |virtualbox|
    virtualbox.memory = lab.memory
    virtualbox.cpus = arm ? 2 : 1 # a guest with EFI firmware can hang if it has only one CPU
    virtualbox.linked_clone = true
    virtualbox.check_guest_additions = false
  end

  machine.vm.provider :libvirt do |libvirt|
    libvirt.qemu_use_session = false # Fedora defaults to a user session, which cannot create private networks
    libvirt.memory = lab.memory
    libvirt.cpus = 1
    libvirt.graphics_type = "none"
    libvirt.video_type = "none"
    if arm
      libvirt.machine_type = "virt"
      libvirt.machine_arch = "aarch64"
      libvirt.loader = "/usr/share/AAVMF/AAVMF_CODE.fd"
      # libvirt treats the loader as UEFI firmware only if there is an NVRAM file, and ACPI needs UEFI on arm64.
      libvirt.nvram = "/var/lib/libvirt/qemu/nvram/#{lab.network_name}-#{name}_VARS.fd"
      libvirt.features = ["acpi"]
      libvirt.cpu_mode = "host-passthrough"
      libvirt.input type: "mouse", bus: "virtio"
    end
    if lab.variable("LAB_ACCELERATION") == "none"
      libvirt.driver = "qemu"
      libvirt.cpu_mode = "custom"
      # CentOS Stream 10 needs x86-64-v3, which QEMU emulates since 7.2.
      libvirt.cpu_model = arm ? "cortex-a72" : "Haswell-noTSX"
    end
  end

  machine.vm.provider(:vmware_desktop) { |vmware| vmware.vmx["memsize"] = lab.memory.to_s }
  machine.vm.provider(:parallels) { |parallels| parallels.memory = lab.memory }
end

# Chooses a machine's box for each provider, because a box that was built for one does not work with another.
def choose_box(lab, machine, name)
  boxes = TurtleLab::BoxSelector.new(lab)
  boxes.for_machine(name, :other).apply_to(machine.vm)
  TurtleLab::ProviderPreflight::SUPPORTED.each do |provider|
    machine.vm.provider(provider) { |_, override| boxes.for_machine(name, provider).apply_to(override.vm) }
  end
end

# Puts a machine of your own on the lab's network, with an address that ends in `number`.
def join_lab(lab, machine, name, number)
  address = "#{lab.prefix}.#{number}"
  choose_box(lab, machine, name) unless machine.vm.box.is_a?(String)
  describe_machine(lab, machine, name, address)
  hosts = lab.nodes.map { |node| "#{node["name"]}=#{node["vm"]}" }
  machine.vm.provision "network", type: :shell, path: "bootstrap/network.sh", args: [address, *hosts], run: "always"
end

Vagrant.configure("2") do |config|
  config.vm.box_check_update = false
  config.vm.boot_timeout = 600
  config.vm.synced_folder ".", "/vagrant", disabled: true

  lab.nodes.each do |node|
    config.vm.define node["name"] do |machine|
      choose_box(lab, machine, node["name"])
      describe_machine(lab, machine, node["name"], node["vm"])

      # The host cannot reach VirtualBox's internal network, so each node's ports are forwarded to the host.
      machine.vm.provider :virtualbox do |_, override|
        %w[client peer ssh].each do |port|
          override.vm.network :forwarded_port, auto_correct: true, **lab.forwarding(node, port)
        end
      end
      machine.vm.provider :libvirt do |_, override|
        override.vm.network :forwarded_port, **lab.forwarding(node, "client")
      end

      machine.trigger.before :up do |trigger|
        trigger.name = "check the host and build the programs"
        trigger.ruby { |_, vm| TurtleLab::HostPreflight.new(lab, vm).run(config.vm.box) }
      end
      # Vagrant does not repeat a provisioner that has failed. Running it "always" until it has succeeded once
      # lets the next `vagrant up` finish the work.
      done = TurtleLab::MachineRecord.provisioned?(lab.root, node["name"])
      machine.vm.provision "node", type: :turtle_node, run: done ? "once" : "always"
      machine.vm.provision "start", type: :turtle_start, run: "never"
    end
  end

  # Uncomment the next line to add a machine for your application. It can reach the nodes by their names.
  # config.vm.define("client") { |machine| join_lab(lab, machine, "client", 100) }
end
