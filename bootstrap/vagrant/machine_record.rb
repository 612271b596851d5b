require "fileutils"
require "json"

module TurtleLab
  # The files that we keep in Vagrant's folder of a machine. Vagrant removes them with the machine.
  class MachineRecord
    # This file marks a machine that the user has defined, and has the settings of the network that the machine is on.
    NOT_A_NODE = "not-a-node".freeze

    # Returns the records of the machines that are nodes.
    def self.id_files(root)
      files = Dir.glob(".vagrant/machines/*/*/id", base: root).map { |name| File.join(root, name) }
      files.reject { |file| File.exist?(File.join(File.dirname(file), NOT_A_NODE)) }
    end

    # New nodes must join the network on which the user's own machines already are.
    def self.network_of_other_machines(root)
      name = Dir.glob(".vagrant/machines/*/*/#{NOT_A_NODE}", base: root)
                .find { |it| File.exist?(File.join(root, File.dirname(it), "id")) }
      name ? JSON.parse(File.read(File.join(root, name))) : {}
    end

    # Vagrant notices a deleted machine only after the Vagrantfile has defined the lab. VirtualBox can be asked
    # earlier; for other providers, see HostPreflight.
    def self.forget_deleted(root)
      files = id_files(root).grep(%r{/virtualbox/id\z})
      # VirtualBox shows each user only their own machines, also under sudo.
      creators = files.map { |file| File.read(File.join(File.dirname(file), "creator_uid")).strip }
      return unless creators.uniq == [Process.uid.to_s]

      virtualbox = VagrantPlugins::ProviderVirtualBox::Driver::Meta.new
      return if files.any? { |file| virtualbox.vm_exists?(File.read(file).strip) }

      files.each { |file| LabIndex.release(File.read(file).strip) }
      FileUtils.rm_f(files)
    rescue Vagrant::Errors::VagrantError, Errno::ENOENT
      nil # without proof, the machines count as existing
    end

    def self.provisioned?(root, name)
      Dir.glob(".vagrant/machines/#{name}/*/provisioned", base: root).any?
    end

    # The name and version of the box that an existing machine was created from.
    def self.box(root, name)
      id = Dir.glob(".vagrant/machines/#{name}/*/id", base: root).first or return
      JSON.parse(File.read(File.join(root, File.dirname(id), "box_meta")))
    rescue Errno::ENOENT, JSON::ParserError
      nil # Vagrant writes it only after a successful boot
    end

    def initialize(machine)
      @machine = machine
    end

    # It asks the provider, because Machine#state locks the machine in Vagrant's index. Vagrant can leak that
    # lock when it kills the thread that watched the boot.
    def running?
      @machine.id && @machine.provider.state.id == :running
    end

    # The machine counts as provisioned only once the block has succeeded.
    def provisioning
      file = @machine.data_dir.join("provisioned")
      FileUtils.rm_f(file)
      yield
      file.write("")
    end

    def mark_not_a_node(lab)
      replace(NOT_A_NODE, JSON.generate(lab.network_variables))
    end

    # `labctl start` restarts the daemons when it finds this file.
    def mark_restored
      replace("restored", "")
    end

    # labctl would have to run `vagrant ssh-config` and `vagrant port`, which take seconds.
    def write_access(lab)
      ssh = @machine.ssh_info or return
      replace("endpoints.json", JSON.generate(endpoints(lab))) unless @machine.provider_name == :libvirt
      replace("ssh-config", ssh_config(ssh))
      FileUtils.rm_f(@machine.data_dir.join("ssh-config.refused"))
    end

    # Without the file, labctl knows that the machine is off and does not call it.
    def forget_access
      FileUtils.rm_f(%w[ssh-config ssh-config.refused].map { |name| @machine.data_dir.join(name) })
      socket = @machine.env.root_path.join(".lab", "ssh-#{@machine.name}")
      return unless socket.socket?

      # labctl's shared connection would hang until its keepalives time out.
      system("ssh", "-F", File::NULL, "-S", socket.basename.to_s, "-O", "exit", @machine.name.to_s,
             chdir: socket.dirname, err: File::NULL)
    end

    private

    # The fault daemon may read the file at any moment, and must not take a part of it for a halt. Windows
    # cannot replace a file that is open.
    def replace(name, text)
      file = @machine.data_dir.join(name)
      File.write("#{file}.new", text)
      File.rename("#{file}.new", file)
    rescue Errno::EACCES
      file.write(text)
    end

    def ssh_config(ssh)
      keys = Array(ssh[:private_key_path]).map do |key|
        ["IdentityFile", "\"#{key.to_s.gsub("%", "%%")}\""]
      end
      options = [["HostName", ssh[:host]], ["Port", ssh[:port]], ["User", ssh[:username]],
                 ["ProxyCommand", ssh[:proxy_command]], *keys, %w[IdentitiesOnly yes],
                 %w[UserKnownHostsFile /dev/null], %w[StrictHostKeyChecking no], %w[LogLevel ERROR]]
      "Host #{@machine.name}\n#{options.select(&:last).map { |line| "  #{line.join(" ")}\n" }.join}"
    end

    # Where the host reaches each port of the guest. Vagrant moves a forwarded port that is taken.
    def endpoints(lab)
      address = lab.node(@machine.name)["vm"]
      unless @machine.provider_name == :virtualbox
        return %w[client peer].to_h { |kind| [lab.port(kind), "#{address}:#{lab.port(kind)}"] }
      end

      # The capability forwarded_ports would call Machine#state; see #running?.
      @machine.provider.driver.read_forwarded_ports.to_h do |_, _, host, guest|
        [guest, lab.host_only? ? "#{address}:#{guest}" : "127.0.0.1:#{host}"]
      end
    end
  end
end
