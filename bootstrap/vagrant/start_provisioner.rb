module TurtleLab
  # `vagrant provision --provision-with start`: `labctl start` for hosts without labctl. No daemon
  # starts before every machine runs and is provisioned.
  class StartProvisioner < Vagrant.plugin("2", :provisioner)
    START_TIMEOUT = 240

    def provision
      lab = LabConfig.new(machine.env.root_path.to_s)
      raise LabError, "A lab with TLS needs certificates: use `labctl start`." if lab["tls"]
      raise LabError, "labctl installs real etcd: use `labctl start`." if lab.engine == "etcd"

      check_ready(lab)
      guest = GuestShell.new(machine)
      guest.write("/etc/turtled/lab.env",
                  "TURTLED_HEAP=#{lab["heap"] || "256m"}\nTURTLED_LAB_SWITCH=on\n")
      guest.run("start turtled", <<~SCRIPT)
        timeout #{START_TIMEOUT} systemctl start turtled
        echo turtled is running
      SCRIPT
      await_health(lab, guest) if lab.node(machine.name) == lab.nodes.last
    end

    private

    def check_ready(lab)
      waiting = lab.nodes.map { |node| node["name"] }.reject do |name|
        MachineRecord.provisioned?(lab.root, name) &&
          MachineRecord.new(machine.env.machine(name.to_sym, machine.provider_name)).running?
      end
      return if waiting.empty?

      raise LabError, "Not running or not provisioned: #{waiting.join(", ")}. " \
                      "No daemon starts before all machines are ready: run `vagrant up`."
    end

    def await_health(lab, guest)
      endpoints = lab.nodes.map { |node| "#{node["vm"]}:#{lab.port("client")}" }.join(",")
      guest.run("confirm that the cluster is healthy", <<~SCRIPT)
        deadline=$(($(date +%s) + #{START_TIMEOUT}))
        until etcdctl --endpoints #{endpoints.shellescape} endpoint health; do
          [ "$(date +%s)" -lt "$deadline" ] || exit 1
          sleep 1
        done
      SCRIPT
    end
  end
end
