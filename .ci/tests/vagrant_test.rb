require "fog/core"
require "minitest/autorun"
require "tmpdir"
require "vagrant"
require "vagrant-libvirt"
require_relative "../../bootstrap/vagrant/plugin"

# What the Vagrantfile makes of a folder, without any machine.
class VagrantfileTest < Minitest::Test
  def setup
    @root = File.join(Dir.mktmpdir, "my lab")
    %w[TURTLES LAB_NET LAB_BOX LAB_MEMORY LAB_ACCELERATION].each { |name| ENV.delete(name) }
    ENV.update("VAGRANT_HOME" => File.join(@root, "home"), "VAGRANT_CHECKPOINT_DISABLE" => "1")
  end

  def teardown
    FileUtils.rm_rf(File.dirname(@root))
  end

  def write(name, text)
    FileUtils.mkdir_p(File.dirname(File.join(@root, name)))
    File.write(File.join(@root, name), text)
  end

  def lab
    TurtleLab::LabConfig.new(@root)
  end

  def box(provider, arm: false)
    selector = TurtleLab::BoxSelector.new(lab)
    selector.define_singleton_method(:arm?) { arm }
    selector.for(provider)
  end

  def machine_config(provider, name = :turtle1)
    FileUtils.mkdir_p(@root)
    vagrantfile = File.read(File.expand_path("../../Vagrantfile", __dir__))
    write("Vagrantfile", vagrantfile.sub(/^require_relative .*/, "")) # loaded above
    @vagrant ||= Vagrant::Environment.new(cwd: @root)
    @vagrant.vagrantfile.machine_config(name, provider, nil, nil, false)[:config].vm
  end

  # The warnings about a provider on an arm64 host.
  def check(provider)
    machine = Struct.new(:provider_name).new(provider)
    TurtleLab::ProviderPreflight.new(lab, machine, box(provider), arm: true).to_enum(:run).to_a
  end

  def overlaps(provider, addresses)
    interfaces = addresses.map do |name, cidr|
      TurtleLab::NetworkPreflight::Interface.new(name, cidr[%r{[^/]*}], IPAddr.new(cidr))
    end
    TurtleLab::NetworkPreflight.new(lab, provider, interfaces).to_enum(:run).to_a
  end

  def test_the_engine_is_read_as_labctl_reads_it
    { "nodes: 3" => "turtled", "engine: etcd@3.5" => "etcd", "nodes: [{ binary: etcd@3.6 }]" => "etcd" }
      .each do |yaml, engine|
        write("lab.yaml", yaml)
        assert_equal engine, lab.engine
      end
    write("lab.yaml", "engine: etcd3.5")
    assert_raises(TurtleLab::LabError) { lab.engine }
  end

  def test_the_former_default_box_comes_from_centos_too
    write("lab.yaml", "box: bento/centos-stream-10")
    assert_match(%r{\Ahttps://cloud.centos.org/.*-10-.*virtualbox.box\z}, box(:virtualbox).url)
  end

  def test_almalinux_stands_in_wherever_centos_has_no_box
    assert_equal("almalinux/10", box(:virtualbox, arm: true).name)
    write("lab.yaml", "box: centos/stream9")
    assert_equal("https://vagrant.almalinux.org/almalinux/9", box(:vmware_desktop).url)
  end

  def test_every_provider_gets_the_url_of_a_box
    write("lab.yaml", "box: { url: https://boxes.example/a.box }")
    %i[virtualbox libvirt vmware_desktop parallels utm].each do |provider|
      assert_equal(["https://boxes.example/a.box"], machine_config(provider).box_url, provider)
    end
  end

  def test_the_image_does_not_inherit_the_checksum_of_the_box
    write("lab.yaml", "box: { url: a.box, sha256: #{"a" * 64} }")
    versions = [{ version: "1", providers: [{ name: "virtualbox" }] }]
    write("packer/output/metadata.json", JSON.generate(versions: versions))
    assert_empty(machine_config(:virtualbox).box_download_checksum.to_s)
  end

  def test_an_existing_machine_keeps_its_box
    write(".vagrant/machines/turtle1/virtualbox/id", "1")
    write(".vagrant/machines/turtle1/virtualbox/box_meta", '{"name": "old/box", "version": "2"}')
    assert_equal("old/box", machine_config(:virtualbox).box)
    assert_equal("turtlelab/centos-stream10", machine_config(:virtualbox, :turtle2).box)
  end

  def test_libvirt_uses_the_system_instance_where_the_default_is_a_session
    write("home/Vagrantfile", <<~RUBY)
      Vagrant.configure("2") { |c| c.vm.provider(:libvirt) { |it| it.qemu_use_session = true } }
    RUBY
    ENV["LAB_ACCELERATION"] = "none"
    libvirt = machine_config(:libvirt).get_provider_config(:libvirt)
    assert_equal("qemu:///system", libvirt.uri[/[^?]*/])
    assert_equal("qemu", libvirt.driver)
  end

  def test_providers_without_private_networks_are_refused
    assert_match(/Hyper-V.*WSL 2/, assert_raises(TurtleLab::LabError) { check(:hyperv) }.message)
    assert_match(/utm is untested/, check(:utm).join)
    assert_empty(check(:parallels))
  end

  def test_virtualbox_on_arm_needs_a_newer_vagrant_and_a_gigabyte
    Vagrant.stub(:version?, false) do
      assert_match(/2.4.9/, assert_raises(TurtleLab::LabError) { check(:virtualbox) }.message)
    end
    Vagrant.stub(:version?, true) do
      assert_empty(check(:virtualbox))
      ENV["LAB_MEMORY"] = "768"
      assert_match(/=1024/, assert_raises(TurtleLab::LabError) { check(:virtualbox) }.message)
    end
  end

  def test_a_host_address_in_the_labs_network_is_refused_where_the_host_joins_it
    assert_empty(overlaps(:libvirt, "virbr1" => "10.0.0.1/24", "eth0" => "10.0.1.5/24"))
    error = assert_raises(TurtleLab::LabError) do
      overlaps(:libvirt, "wlan0" => "10.0.0.77/24", "vboxnet0" => "192.168.56.1/24")
    end
    assert_match(/wlan0.*LAB_NET=192.168.57/, error.message)
    assert_match(/wlan0/, overlaps(:virtualbox, "wlan0" => "10.0.0.77/24").join)
    assert_match(/vpn/, overlaps(:libvirt, "vpn" => "10.8.0.5/8").join)
  end

  def test_a_netmask_may_be_truncated_as_on_macos
    truncated = Addrinfo.new(Addrinfo.ip("255.255.0.0").to_sockaddr[0, 6])
    preflight = TurtleLab::NetworkPreflight
    assert_equal([16, 32], [truncated, nil].map { |mask| preflight.prefix_length(mask) })
    assert_equal(8, preflight.host_interfaces.find { |it| it.network.loopback? }.network.prefix)
  end

  def test_the_network_of_the_first_adapter_is_refused
    ENV["LAB_NET"] = "10.0.2"
    assert_raises(TurtleLab::LabError) { overlaps(:virtualbox, {}) }
    ENV["LAB_NET"] = "10.0.256"
    assert_raises(TurtleLab::LabError) { lab }
  end

  def test_the_newest_image_is_pinned_for_its_own_provider_alone
    versions = %w[1 2].map { |version| { version: version, providers: [{ name: "libvirt" }] } }
    write("packer/output/metadata.json", JSON.generate(versions: versions))
    assert_equal("2", box(:libvirt, arm: true).version)
    assert_includes(box(:libvirt).url, "/my%20lab/")
    assert_equal("turtlelab/centos-stream10", box(:virtualbox).name)
  end

  def test_a_damaged_catalog_stops_only_vagrant_up
    write("packer/output/metadata.json", "{")
    assert_includes(box(:libvirt).problem, "cannot be read")
  end

  def test_a_misspelled_checksum_key_is_not_ignored
    write("lab.yaml", "box: { url: a.box, sha: #{"a" * 64} }")
    assert_includes(box(:libvirt).problem, "sha256")
  end

  def create_other_lab(provider, variables = {})
    write("other/.vagrant/machines/turtle1/#{provider}/id", "1")
    write("other/.vagrant/turtlelab.json", variables.to_json)
    write("home/data/machine-index/index", { machines: { a: { vagrantfile_path: "#{@root}/other" } } }.to_json)
    TurtleLab::LabConfig.new("#{@root}/other")
  end

  def test_a_new_lab_gets_its_own_network_and_ports_and_an_old_one_keeps_its
    old = create_other_lab("virtualbox")
    assert_equal("turtlelab", old.internal_network)
    refute_equal("turtlelab", lab.internal_network)
    assert_equal([23_792, 23_812], [old, lab].map { |it| it.forwarding(it.nodes.first, "client")[:host] })
    assert_empty(overlaps(:libvirt, {}))
  end

  def test_a_network_that_the_host_joins_is_refused_to_a_second_lab
    create_other_lab("virtualbox", LAB_NET: "192.168.56")
    ENV["LAB_NET"] = "192.168.56"
    %i[virtualbox libvirt].each do |provider|
      error = assert_raises(TurtleLab::LabError) { overlaps(provider, {}) }
      assert_match(%r{/other already has .*LAB_NET=192.168.57}, error.message)
    end
  end

  def claim_for_a_moved_lab
    create_other_lab("libvirt")
    machine = Struct.new(:id, :index_uuid, :provider_name).new("1", "a", :libvirt)
    TurtleLab::LabIndex.new("#{@root}/other").claim(machine, TurtleLab::LabConfig.new("#{@root}/other"))
    File.rename("#{@root}/other", "#{@root}/moved")
  end

  def test_a_moved_lab_keeps_its_network_and_ports_before_and_after_its_next_command
    claim_for_a_moved_lab
    assert_equal(20, lab.port_offset)
    assert_match(/other .since moved/, assert_raises(TurtleLab::LabError) { overlaps(:libvirt, {}) }.message)
    TurtleLab::LabConfig.load("#{@root}/moved")
    assert_match(/moved already has/, assert_raises(TurtleLab::LabError) { overlaps(:libvirt, {}) }.message)
  end

  def test_a_copy_is_refused_also_if_an_earlier_release_created_the_lab
    create_other_lab("libvirt")
    write("other/.vagrant/machines/turtle1/libvirt/vagrant_cwd", "#{@root}/other")
    FileUtils.cp_r("#{@root}/other", "#{@root}/copy")
    _, errors = capture_io { assert_raises(SystemExit) { TurtleLab::LabConfig.load("#{@root}/copy") } }
    assert_match(%r{copy of .*/other, .*delete the folders}, errors)
    assert_predicate(TurtleLab::LabConfig.load("#{@root}/other"), :machines?)
  end

  def test_a_machine_of_the_user_is_no_node_and_new_nodes_join_its_network
    write(".vagrant/machines/client/virtualbox/id", "1")
    write(".vagrant/machines/client/virtualbox/not-a-node", '{"network": "its", "LAB_NET": "10.7.0"}')
    refute_predicate(lab, :machines?)
    assert_equal(%w[its 10.7.0], [lab.internal_network, lab.prefix])
  end

  def test_a_guest_without_an_address_gets_advice
    timeout = ->(_) { raise Fog::Errors::TimeoutError, "The specified wait_for timeout (2 seconds) was exceeded" }
    machine = Struct.new(:data_dir).new(Pathname(@root))
    error = assert_raises(TurtleLab::LabError) { TurtleLab::UpFailureReporter.new(timeout, {}).call(machine: machine) }
    assert_match(/DHCP.*--no-destroy-on-error.*console/, error.message)
  end

  def test_a_lab_ends_only_after_it_had_machines_and_leaves_what_is_not_its_own
    write(".lab/lab.json", '{"driver": "vagrant", "nodes": 5}')
    %w[.lab/kept/relay .lab/turtle5.log .lab/mine.log .lab-lessons/progress].each { |name| write(name, "") }
    write(".lab/warden.d/pid", "#{Process.pid} (reused)")
    lab.remember_variables
    assert_equal(5, TurtleLab::LabConfig.load(@root).nodes.size)
    write(".vagrant/turtlelab.json", "{}")
    assert_output("", /has ended/) { assert_equal(3, TurtleLab::LabConfig.load(@root).nodes.size) }
    assert_equal(%w[.lab-lessons/progress .lab/mine.log], Dir.glob(".{lab*,vagrant}/*", base: @root).sort)
  end

  def test_variables_are_remembered_while_machines_exist
    ENV["TURTLES"] = "5"
    lab.remember_variables
    ENV.delete("TURTLES")
    assert_equal(3, lab.nodes.size)
    write(".vagrant/machines/turtle1/libvirt/id", "1")
    assert_equal(5, lab.nodes.size)
  end

  def test_a_machine_that_labctl_adds_gets_the_box_and_memory_of_the_others
    ENV.update("LAB_BOX" => "centos/stream9", "LAB_MEMORY" => "2048")
    lab.remember_variables
    %w[LAB_BOX LAB_MEMORY].each { |name| ENV.delete(name) }
    write(".vagrant/machines/turtle1/libvirt/id", "1")
    write(".lab/lab.json", '{"driver": "vagrant", "nodes": [{"name": "turtle1"}]}')
    lab.remember_variables
    assert_equal(["turtlelab/centos-stream9", 2048], [box(:libvirt).name, lab.memory])
    ENV["LAB_MEMORY"] = "4096"
    assert_equal(4096, lab.memory)
  end

  def test_settings_of_one_node_reach_that_node_alone
    write("lab.yaml", "nodes: [{ settings: { log-level: debug } }, b, c]")
    settings = YAML.safe_load(lab.guest_yaml)["nodes"].map { |node| node["settings"] }
    assert_equal([{ "log-level" => "debug" }, nil, nil], settings)
  end

  def test_the_record_of_a_local_lab_does_not_hide_machines
    write(".lab/lab.json", '{"driver": "local", "nodes": [{"name": "a"}]}')
    assert_equal(3, lab.nodes.size)
  end
end
