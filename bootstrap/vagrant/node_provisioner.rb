require "digest"

module TurtleLab
  # Makes a machine a node of the lab with the scripts in bootstrap/. It starts no daemon.
  class NodeProvisioner < Vagrant.plugin("2", :provisioner)
    # install.sh records the checksum of the bundle that it has installed, also in a Packer image.
    INSTALLED = "/var/lib/turtlelab-bundle".freeze
    HAS_PACKAGES = "[ -x /usr/bin/turtled ] && ! grep -qsx bundle /usr/lib/turtled.installed".freeze
    FOLDER = GuestShell::FOLDER

    def provision
      @lab = LabConfig.new(machine.env.root_path.to_s)
      @guest = GuestShell.new(machine)
      @bundle = BundleBuilder.new(@lab.root)
      record = MachineRecord.new(machine)
      record.write_access(@lab)
      record.provisioning do
        upload_scripts
        install_fault_tools
        @bundle.build(@guest, machine.ui) unless @bundle.host_has_labctl?
        install_programs
        configure_node
      end
    end

    private

    def upload_scripts
      @guest.run("remove #{FOLDER}", "rm -rf #{FOLDER}")
      %w[dependencies.sh etcd.sh install.sh network.sh provision.sh].each do |script|
        @guest.upload(File.join(@lab.root, "bootstrap", script))
      end
    end

    # A failure only causes a warning, because a machine that cannot download these tools can still run its node.
    def install_fault_tools
      return if @guest.succeeds?("sh #{FOLDER}/dependencies.sh faults")

      machine.ui.warn("Faults need nft, tc and strace: `vagrant provision` installs them " \
                      "once this machine reaches its package repositories.")
    end

    def install_programs
      return machine.ui.detail("The programs of this machine's packages stay.") if @guest.succeeds?(HAS_PACKAGES)

      commit = @bundle.unbuilt_commit
      return if commit && @guest.succeeds?("[ -e #{INSTALLED} ] && grep -qs '+#{commit}$' /usr/lib/labctl/share/build")

      @bundle.build(@guest, machine.ui)
      return if @guest.succeeds?("grep -qs #{Digest::SHA256.file(@bundle.file).hexdigest} #{INSTALLED}")

      machine.ui.detail("Installing the programs (#{File.size(@bundle.file) >> 20} MB)")
      @guest.upload(@bundle.file)
      @guest.run("install the programs", "sh #{FOLDER}/install.sh #{FOLDER}")
    end

    def configure_node
      node = @lab.node(machine.name)
      @guest.write("/etc/turtled/lab.yaml", @lab.guest_yaml)
      @guest.run("configure the node", <<~SCRIPT)
        export LAB_PROVIDER=#{machine.provider_name} LAB_ENGINE=#{@lab.engine}
        # Vagrant sets the host name only at the first boot, which the user may have interrupted.
        grep -qsx #{machine.name} /etc/hostname || { echo #{machine.name} >/etc/hostname; hostname -F /etc/hostname; }
        sh #{FOLDER}/provision.sh #{node.values_at("vm", "name").shelljoin}
        rm -rf #{FOLDER}
      SCRIPT
      machine.ui.detail(windows_advice) if HostShell.windows?
    end

    def windows_advice
      launcher = ENV.key?("MSYSTEM") ? "labctl/bin/labctl" : ".\\labctl\\bin\\labctl"
      "On Windows, labctl is #{launcher}."
    end
  end
end
