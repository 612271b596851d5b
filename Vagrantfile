# The virtual machines of the lab in lab.yaml. The manual is docs/guide/vagrant.md.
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
boxes = TurtleLab::BoxSelector.new(lab)
TurtleLab::ProviderPreflight.warn_of_unknown_virtualbox(lab)

Vagrant.configure("2") do |config|
  config.vm.box_check_update = false
  config.vm.boot_timeout = 600
  config.vm.synced_folder ".", "/vagrant", disabled: true

  lab.nodes.each do |node|
    config.vm.define node["name"] do |machine|
      boxes.for_machine(node["name"], :other).apply_to(machine.vm)
      TurtleLab::ProviderPreflight::SUPPORTED.each do |provider|
        machine.vm.provider provider do |_, override|
          boxes.for_machine(node["name"], provider).apply_to(override.vm)
        end
      end

      machine.vm.hostname = node["name"]
      # CentOS Stream 10 has no ifcfg files, which Vagrant would write: provision.sh does it.
      machine.vm.network :private_network,
        ip: node["vm"], netmask: "255.255.255.0", auto_config: false,
        virtualbox__intnet: lab.host_only? ? false : lab.internal_network,
        libvirt__network_name: lab.network_name, libvirt__forward_mode: "none",
        libvirt__dhcp_enabled: false

      machine.vm.provider :virtualbox do |virtualbox, override|
        virtualbox.memory = lab.memory
        virtualbox.cpus = boxes.arm? ? 2 : 1 # EFI guests can hang with one
        virtualbox.linked_clone = true
        virtualbox.check_guest_additions = false
        # The host cannot join an internal network. These rules lead to the guest's NAT address.
        %w[client peer ssh].each do |port|
          override.vm.network :forwarded_port, auto_correct: true, **lab.forwarding(node, port)
        end
      end

      machine.vm.provider :libvirt do |libvirt, override|
        override.vm.network :forwarded_port, **lab.forwarding(node, "client")
        libvirt.qemu_use_session = false # Fedora's default, a user session, has no private networks
        libvirt.memory = lab.memory
        libvirt.cpus = 1
        libvirt.graphics_type = "none"
        libvirt.video_type = "none"
        if boxes.arm?
          libvirt.machine_type = "virt"
          libvirt.machine_arch = "aarch64"
          libvirt.loader = "/usr/share/AAVMF/AAVMF_CODE.fd"
          # Without it, the loader is no UEFI firmware to libvirt, which then refuses ACPI.
          libvirt.nvram = "/var/lib/libvirt/qemu/nvram/#{lab.network_name}-#{node["name"]}_VARS.fd"
          libvirt.features = ["acpi"]
          libvirt.cpu_mode = "host-passthrough"
          libvirt.input type: "mouse", bus: "virtio"
        end
        if lab.variable("LAB_ACCELERATION") == "none"
          libvirt.driver = "qemu"
          libvirt.cpu_mode = "custom"
          # CentOS Stream 10 needs x86-64-v3, which QEMU emulates since 7.2.
          libvirt.cpu_model = boxes.arm? ? "cortex-a72" : "Haswell-noTSX"
        end
      end

      machine.vm.provider :vmware_desktop do |vmware|
        vmware.vmx["memsize"] = lab.memory.to_s
      end

      machine.vm.provider :parallels do |parallels|
        parallels.memory = lab.memory
      end

      machine.trigger.before :up do |trigger|
        trigger.name = "check the host and build the programs"
        trigger.ruby { |_, vm| TurtleLab::HostPreflight.new(lab, vm).run }
      end
      # Vagrant counts a failed provisioning as done. "always" lets the next `vagrant up` finish it.
      done = TurtleLab::MachineRecord.provisioned?(lab.root, node["name"])
      machine.vm.provision "node", type: :turtle_node, run: done ? "once" : "always"
      machine.vm.provision "start", type: :turtle_start, run: "never"
    end
  end
end
