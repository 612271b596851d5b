require "fileutils"
require "json"
require "resolv"
require "securerandom"
require "yaml"

module TurtleLab
  # The lab as lab.yaml and the environment describe it, or as labctl recorded it in .lab/lab.json.
  class LabConfig
    NETWORK = "10.0.0".freeze
    STANDARD_PORTS = { "client" => 2379, "peer" => 2380 }.freeze
    # The variables as the machines were created with them. labctl reads this file too.
    VARIABLES_FILE = ".vagrant/turtlelab.json".freeze
    FIXED_VARIABLES = %w[TURTLES LAB_NET].freeze
    CHANGEABLE_VARIABLES = %w[LAB_BOX LAB_MEMORY LAB_ACCELERATION].freeze
    # The internal network of a lab that this command creates.
    NEW_NETWORK = "turtlelab-#{SecureRandom.hex(4)}".freeze
    SSH_PORTS = 21_790
    LOCK = Mutex.new

    attr_reader :root, :nodes, :memory

    # Ends a lab whose machines were deleted without Vagrant, so that the next one begins afresh.
    def self.load(root)
      LabIndex.new(root.to_s).check_ownership
      MachineRecord.forget_deleted(root.to_s)
      lab = new(root.to_s)
      return lab unless lab.ended?

      LabRemover.new(lab.root).run { |text| $stderr.puts text } # Vagrant silences `warn`
      abort "Run `vagrant up` and `labctl start` for a new lab." if lab.recorded? && ENV.key?("TURTLE_NEEDS_RECORD")
      new(lab.root)
    rescue LabError => e
      abort e.message
    end

    def self.remembered?(root)
      MachineRecord.id_files(root).any? && File.exist?(File.join(root, VARIABLES_FILE))
    end

    # VirtualBox allows host-only networks in this range alone.
    def self.host_only?(prefix)
      prefix.match?(/\A192\.168\.(5[6-9]|6[0-3])\z/)
    end

    def initialize(root)
      @root = root
      @record = read(".lab/lab.json")
      @source = recorded? ? ".lab/lab.json" : "lab.yaml"
      @values = read(@source)
      @variables = variables
      @nodes = on_network(resized(listed_nodes))
      @memory = Integer(variable("LAB_MEMORY") || 1024, exception: false)
      raise LabError, "LAB_MEMORY must be megabytes, at least 512" unless @memory&.>=(512)
    end

    def [](key)
      @values[key]
    end

    def variable(name)
      @variables[name] unless @variables[name] == ""
    end

    def node(name)
      nodes.find { |node| node["name"] == name.to_s }
    end

    # The server without its version. As in labctl, a `binary` makes etcd the default.
    def engine
      has_binary = [@values, *@values["nodes"]].grep(Hash).any? { |keys| keys["binary"] }
      name = (@values["engine"] || (has_binary ? "etcd" : "turtled")).to_s.strip.downcase
      return name[/\w+/] if name.match?(/\A(turtled|etcd(@v?3\.\d+(\.\d+)?)?)\z/)

      raise LabError, "#{@source}: engine must be turtled, etcd or etcd@VERSION, not '#{name}'"
    end

    def recorded?
      recorded_driver == "vagrant"
    end

    def recorded_driver
      @record["driver"]
    end

    def machines?
      !provider.nil?
    end

    # Whether the lab had machines and has lost them all. labctl records a lab before it has any.
    def ended?
      !machines? && File.exist?(File.join(root, VARIABLES_FILE)) && !read(VARIABLES_FILE).key?("creating")
    end

    # The provider of the existing machines.
    def provider
      MachineRecord.id_files(root).first&.split("/")&.at(-2)
    end

    # The variables of the environment that contradict the lab which exists already.
    def ignored_variables
      actual = { "TURTLES" => nodes.size.to_s, "LAB_NET" => prefix }
      actual.reject { |name, value| ENV.fetch(name, value) == value }
    end

    def remember_variables
      file = File.join(root, VARIABLES_FILE)
      FileUtils.mkdir_p(File.dirname(file))
      values = @variables.reject { |name, _| name == "creating" }.merge("prefix" => prefix)
      values["TURTLES"] ||= nodes.size.to_s unless recorded? # an edit of lab.yaml must not hide machines
      LOCK.synchronize do
        File.write("#{file}.new", JSON.generate(machines? ? values : values.merge("creating" => "yes")))
        File.rename("#{file}.new", file)
      end
    end

    # The first three numbers of the machines' addresses.
    def prefix
      nodes.first["vm"].sub(/\.\d+\z/, "")
    end

    def network_name
      prefix == NETWORK ? "turtlelab" : "turtlelab-#{prefix.tr(".", "-")}"
    end

    # VirtualBox's internal networks are separate if their names differ. Labs of earlier releases have none stored.
    def internal_network
      @variables.fetch("network", network_name)
    end

    def network_variables
      @variables.slice("network", "LAB_NET")
    end

    def port_offset
      @variables["port_offset"].to_i
    end

    def host_only?
      self.class.host_only?(prefix)
    end

    def port(kind)
      Integer(@values.dig("ports", kind) || STANDARD_PORTS.fetch(kind))
    end

    # The host's port for clients is ten times the guest's (50000 where that is too high) plus the
    # last number of the node's address. The one for peers is 1000 below it. SSH has a port for each
    # node too, since Vagrant gives its default to whichever machine boots first.
    def forwarding(node, kind)
      number = node["vm"].split(".").last.to_i + port_offset
      return { id: kind, guest: 22, host_ip: "127.0.0.1", host: SSH_PORTS + number } if kind == "ssh"

      host = (port("client") * 10) + number
      host = 50_000 + number if host > 65_535
      host -= 1000 if kind == "peer"
      { id: kind, guest: port(kind), host_ip: "127.0.0.1", host: host }
    end

    # The machines' copy of lab.yaml omits `tls`, because labctl adds the certificates when it starts the nodes.
    def guest_yaml
      lab = @values.slice("token", "heap", "ports", "settings").merge("nodes" => nodes)
      JSON.parse(JSON.generate(lab)).to_yaml # a copy without shared objects, so without aliases
    end

    private

    # Editors may save lab.yaml in UTF-16 or another code page, and with curly quotation marks or tabs.
    def read(name)
      file = File.join(root, name)
      return {} unless File.exist?(file)

      text = File.read(file, mode: "rb:bom|utf-8").encode("utf-8").scrub
      YAML.safe_load(text.tr("\u201c\u201d\u2018\u2019", %q(""'')).gsub("\t", "  ")).to_h
    rescue StandardError => e
      raise LabError, "#{file}: #{e.message}"
    end

    def variables
      given = ENV.to_h.slice(*CHANGEABLE_VARIABLES)
      return read(VARIABLES_FILE).merge(given) if self.class.remembered?(root)

      given.update(ENV.to_h.slice(*FIXED_VARIABLES)) unless recorded?
      return given if machines?

      { "network" => NEW_NETWORK, "port_offset" => LabIndex.new(root).free_port_offset.to_s }
        .merge(MachineRecord.network_of_other_machines(root), given)
    end

    def listed_nodes
      listed = @values["nodes"] || 3
      listed = Array.new(listed.to_i) { {} } if listed.to_s.match?(/\A\d{1,2}\z/)
      raise LabError, "#{@source}: nodes must be a number or a list" unless listed.is_a?(Array)

      listed.each_with_object([]) do |node, all|
        node = { "name" => node&.to_s } unless node.is_a?(Hash)
        all << successor(all).merge(node.slice("name", "local", "vm", "settings").compact)
        check_last(all)
      end
    end

    def check_last(all)
      vm = all.last["vm"].to_s
      raise LabError, "#{@source}: '#{vm}' is not an IPv4 address" unless address?(vm)

      %w[name local vm].each do |key|
        next if all.one? { |node| node[key] == all.last[key] }

        raise LabError, "#{@source}: two nodes have the #{key} '#{all.last[key]}'"
      end
    end

    # A missing name or address continues the sequence, as in labctl: after turtle3 on .4 comes turtle4 on .5.
    def successor(all)
      last = all.last || { "name" => "turtle0", "local" => "127.0.0.1", "vm" => "#{NETWORK}.1" }
      node = %w[name local vm].to_h { |key| [key, last[key].to_s.sub(/\d+\z/) { |n| n.to_i + 1 }] }
      node["name"] = "turtle#{all.size + 1}" if node["name"] == last["name"]
      node
    end

    def resized(all)
      return all if recorded? # `labctl add` may have grown it to any size

      count = @variables.fetch("TURTLES", all.size.to_s)
      unless %w[1 3 5 7].include?(count)
        raise LabError, "#{count} machines (TURTLES, or nodes in lab.yaml): use 1, 3, 5 or 7"
      end

      all << successor(all) while all.size < count.to_i
      all.first(count.to_i)
    end

    def address?(text)
      text.match?(Resolv::IPv4::Regex)
    end

    def on_network(all)
      network = @variables["LAB_NET"]
      return all if network.nil? || recorded?
      raise LabError, "LAB_NET must be like 192.168.56" unless address?("#{network}.0")

      all.map { |node| node.merge("vm" => network + node["vm"][/\.\d+\z/]) }
    end
  end
end
