# The virtual machines of the lab in lab.yaml. The manual is docs/guide/vagrant.md, and bootstrap/README.md tells
# what happens in which order.
#
#   vagrant up       creates and provisions them, and starts no daemon
#   labctl start     starts all daemons; without labctl: vagrant provision --provision-with start
#
#   TURTLES=5              the number of machines: 1, 3, 5 or 7
#   LAB_NET=192.168.56     another network, here one that VirtualBox lets the host join
#   LAB_BOX=almalinux/10   another box: a name, or the URL of a file or catalog
#   LAB_MEMORY=2048        megabytes for each machine
#   LAB_ACCELERATION=none  without hardware virtualization (libvirt only; slow)
Vagrant.require_version ">= 2.3.0"
require_relative "bootstrap/vagrant/plugin"

lab = TurtleLab::LabConfig.load(__dir__)
TurtleLab::ProviderPreflight.warn_of_unknown_virtualbox(lab)

# The hardware and the network adapter of a machine on the lab's network.
def describe_machine(lab, machine, name, address)
  arm = TurtleLab::BoxSelector.new(lab).arm?
  machine.vm.hostname = name
  # CentOS Stream 10 has no ifcfg files, which Vagrant would write, so bootstrap/network.sh sets the address.
  machine.vm.network :private_network,
    ip: address, netmask: "255.255.255.0", auto_config: false,
    virtualbox__intnet: lab.host_only? ? false : lab.internal_network,
    libvirt__network_name: lab.network_name, libvirt__forward_mode: "none",
    libvirt__dhcp_enabled: false

  machine.vm.provider :virtualbox do |virtualbox|
    virtualbox.memory = lab.memory
    virtualbox.cpus = arm ? 2 : 1 # EFI guests can hang with one
    virtualbox.linked_clone = true
    virtualbox.check_guest_additions = false
  end

  machine.vm.provider :libvirt do |libvirt|
    libvirt.qemu_use_session = false # Fedora's default, a user session, has no private networks
    libvirt.memory = lab.memory
    libvirt.cpus = 1
    libvirt.graphics_type = "none"
    libvirt.video_type = "none"
    if arm
      libvirt.machine_type = "virt"
      libvirt.machine_arch = "aarch64"
      libvirt.loader = "/usr/share/AAVMF/AAVMF_CODE.fd"
      # Without it, the loader is no UEFI firmware to libvirt, which then refuses ACPI.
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

# Each provider has boxes of its own.
def choose_box(lab, machine, name)
  boxes = TurtleLab::BoxSelector.new(lab)
  boxes.for_machine(name, :other).apply_to(machine.vm)
  TurtleLab::ProviderPreflight::SUPPORTED.each do |provider|
    machine.vm.provider(provider) { |_, override| boxes.for_machine(name, provider).apply_to(override.vm) }
  end
end

# Connects a machine of your own to the nodes. The last number of its address is `number`.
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

      # The host cannot join an internal network. These rules lead to the guest's NAT address.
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
      # Vagrant counts a failed provisioning as done. "always" lets the next `vagrant up` finish it.
      done = TurtleLab::MachineRecord.provisioned?(lab.root, node["name"])
      machine.vm.provision "node", type: :turtle_node, run: done ? "once" : "always"
      machine.vm.provision "start", type: :turtle_start, run: "never"
    end
  end

  # For a machine that runs your application, and reaches the nodes by their names, remove the # below.
  # config.vm.define("client") { |machine| join_lab(lab, machine, "client", 100) }
end
