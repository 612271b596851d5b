require "fileutils"
require "json"

module TurtleLab
  # The files that we keep in Vagrant's folder of a machine. Vagrant removes them with the machine.
  class MachineRecord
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

    # The machine counts as provisioned only once the block has succeeded.
    def provisioning
      file = @machine.data_dir.join("provisioned")
      FileUtils.rm_f(file)
      yield
      file.write("")
    end

    # labctl would have to run `vagrant ssh-config` and `vagrant port`, which take seconds.
    def write_access(lab)
      ssh = @machine.ssh_info or return
      @machine.data_dir.join("ssh-config").write(ssh_config(ssh))
      return if @machine.provider_name == :libvirt

      @machine.data_dir.join("endpoints.json").write(JSON.generate(endpoints(lab)))
    end

    private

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

      # Not the capability forwarded_ports: it locks Vagrant's machine index, and Vagrant can leak
      # that lock when it kills the thread that watched the boot.
      @machine.provider.driver.read_forwarded_ports.to_h do |_, _, host, guest|
        [guest, lab.host_only? ? "#{address}:#{guest}" : "127.0.0.1:#{host}"]
      end
    end
  end
end
