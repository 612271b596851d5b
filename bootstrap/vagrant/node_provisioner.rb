require "digest"

module TurtleLab
  # Makes a machine a node of the lab with the scripts in bootstrap/. It starts no daemon.
  class NodeProvisioner < Vagrant.plugin("2", :provisioner)
    # The checksum of the bundle that we installed. Programs that came with the box have none.
    INSTALLED = "/var/lib/turtlelab-bundle".freeze
    FOLDER = GuestShell::FOLDER

    def provision
      @lab = LabConfig.new(machine.env.root_path.to_s)
      @guest = GuestShell.new(machine)
      record = MachineRecord.new(machine)
      record.write_access(@lab)
      record.provisioning do
        upload_scripts
        install_fault_tools
        install_programs if @guest.succeeds?("[ ! -x /usr/bin/turtled ] || [ -e #{INSTALLED} ]")
        provide_labctl if HostShell.windows?
        configure_node
      end
    end

    private

    def upload_scripts
      @guest.run("remove #{FOLDER}", "rm -rf #{FOLDER}")
      %w[dependencies.sh etcd.sh install.sh provision.sh].each do |script|
        @guest.upload(File.join(@lab.root, "bootstrap", script))
      end
    end

    # A lab without a network is still good for everything else.
    def install_fault_tools
      return if @guest.succeeds?("sh #{FOLDER}/dependencies.sh faults")

      machine.ui.warn("Faults need nft, tc and strace: `vagrant provision` installs them " \
                      "once this machine reaches its package repositories.")
    end

    def install_programs
      bundle = BundleBuilder.new(@lab.root)
      if bundle.built_in_guest?
        bundle.build_in_guest(@guest, machine.ui)
      else
        bundle.build_on_host(machine.ui)
      end
      checksum = Digest::SHA256.file(bundle.file).hexdigest
      return if @guest.succeeds?("grep -qs #{checksum} #{INSTALLED}")

      machine.ui.detail("Installing the programs (#{File.size(bundle.file) >> 20} MB)")
      @guest.upload(bundle.file)
      @guest.run("install the programs", <<~SCRIPT)
        : >#{INSTALLED}
        sh #{FOLDER}/install.sh #{FOLDER}
        echo #{checksum} >#{INSTALLED}
      SCRIPT
    end

    def configure_node
      node = @lab.node(machine.name)
      @guest.write("/etc/turtled/lab.yaml", @lab.guest_yaml)
      @guest.run("configure the node", <<~SCRIPT)
        export LAB_PROVIDER=#{machine.provider_name} LAB_ENGINE=#{@lab.engine}
        sh #{FOLDER}/provision.sh #{node.values_at("vm", "name").shelljoin}
        rm -rf #{FOLDER}
      SCRIPT
      machine.ui.detail(windows_advice) if HostShell.windows?
    end

    # The host needs its labctl even if the box came with the programs.
    def provide_labctl
      bundle = BundleBuilder.new(@lab.root)
      bundle.build_in_guest(@guest, machine.ui) if bundle.built_in_guest?
    end

    def windows_advice
      launcher = ENV.key?("MSYSTEM") ? "labctl/bin/labctl" : ".\\labctl\\bin\\labctl"
      return "On Windows, labctl is #{launcher}." if BundleBuilder.new(@lab.root).host_has_labctl?

      "On Windows run `vagrant provision --provision-with start` instead."
    end
  end
end
