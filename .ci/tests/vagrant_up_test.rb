require "fileutils"
require "json"
require "minitest/autorun"
require "open3"
require "socket"
require "tmpdir"

# Real `vagrant up` until the first machine would boot: the box download and the preflight.
# VirtualBox and the box sites are doubles.
class VagrantUpTest < Minitest::Test
  parallelize_me!

  PROJECT = File.expand_path("../..", __dir__)
  CENTOS = "cloud.centos.org/centos/10-stream/x86_64/images/" \
           "CentOS-Stream-Vagrant-VirtualBox-10-latest.x86_64.vagrant-virtualbox.box".freeze
  ALMALINUX = "vagrant.almalinux.org/almalinux/10".freeze
  STOP = "the double starts no machine".freeze

  def setup
    @work = Dir.mktmpdir
    FileUtils.mkdir_p(%w[lab sites home].map { |name| path(name) })
    FileUtils.cp_r(%w[Vagrantfile bootstrap lab.yaml].map { |name| "#{PROJECT}/#{name}" },
                   path("lab"))
    write("lab/turtlelab.tar.gz", "")
    @server = IO.popen(["#{PROJECT}/.ci/doubles/box-server", path("sites")], "r+", err: path("log"))
    @proxy = @server.readline.chomp
    pretend_host("x86_64")
  end

  def teardown
    @server.close
    FileUtils.rm_rf(@work)
  end

  def test_the_default_box_comes_from_the_only_file_name_that_centos_has
    publish_box(CENTOS, "centos")
    write_box("old.box", "from the registry")
    write("old.json", catalog("centos/stream10", "file://#{path("old.box")}" => "amd64"))
    assert_includes(vagrant("box", "add", path("old.json")), "Successfully added")
    output = up
    assert_boots("centos", output)
    assert_includes(output, "VirtualBox 7.0.20 may not boot")
  end

  def test_a_box_at_the_top_of_the_vagrantfile_is_refused_with_the_right_setting
    text = File.read(path("lab/Vagrantfile"))
    write("lab/Vagrantfile", text.sub(/^end\n\z/, %(  config.vm.box = "my/box"\nend\n)))
    assert_refused(%r{`box: my/box` in lab.yaml}, up)
  end

  def test_arm_hosts_get_almalinux_and_are_told_so_in_one_line
    pretend_host("arm64")
    publish_almalinux
    output = up
    assert_boots("arm64", output)
    assert_equal(1, output.lines.grep(/CentOS publishes no box .*arm64.* AlmaLinux 10/).size)
  end

  def test_a_catalog_needs_no_name_and_gives_the_box_of_this_architecture
    publish_almalinux
    write("lab/lab.yaml", "box: { url: https://#{ALMALINUX} }")
    assert_boots("amd64", up)
  end

  def test_a_catalog_is_added_under_its_own_name
    publish_almalinux
    write("lab/lab.yaml", "box: { name: almalinux/9, url: https://#{ALMALINUX} }")
    assert_refused(%r{almalinux/10, not almalinux/9}, up)
    write("lab/lab.yaml", "box: { name: almalinux/10, url: https://#{ALMALINUX} }")
    assert_boots("amd64", up)
    assert_match(%r{^almalinux/10 }, vagrant("box", "list"))
  end

  def test_a_catalog_without_a_usable_box_is_refused
    write("lab/lab.yaml", "box: { url: https://#{ALMALINUX} }")
    write("sites/#{ALMALINUX}", '{"error": "moved"}')
    assert_refused(/neither a box nor a catalog/, up)
    write("sites/#{ALMALINUX}", catalog("almalinux/10", "https://boxes.example/a.box" => "arm64"))
    assert_refused(/no box for virtualbox on amd64.*Packer/m, up)
  end

  def test_a_copy_with_crlf_line_ends_is_refused_before_any_download
    Dir.glob(path("lab/**/{Vagrantfile,*.rb,*.sh,*.yaml}")).each do |file|
      File.write(file, File.read(file).gsub("\n", "\r\n"))
    end
    assert_refused(/CRLF line ends.*git clone/m, up)
  end

  def test_a_missing_box_is_reported_with_its_url
    assert_refused(%r{https://#{CENTOS}.*404.*LAB_BOX=almalinux/10}m, up)
  end

  def test_a_server_that_never_responds_is_given_up
    TCPServer.open("127.0.0.1", 0) do |silent|
      url = "127.0.0.1:#{silent.addr[1]}/a.box"
      write("lab/lab.yaml", "box: { url: 'http://ada:secret@#{url}' }")
      output = up
      assert_refused(/#{url}.*timed out/m, output)
      refute_includes(output, "secret")
    end
  end

  def test_a_failed_download_from_a_catalog_names_the_fix
    publish_almalinux
    FileUtils.rm(path("sites/boxes.example/amd64.box"))
    assert_refused(%r{404.*https://#{ALMALINUX}.*vagrant box add}m, up("LAB_BOX" => "almalinux/10"))
  end

  def test_a_name_from_the_closed_registry_names_the_alternatives
    assert_refused(/public registry.*box: \{ url:/m, up("LAB_BOX" => "bento/rockylinux-9"))
  end

  def test_a_virtualbox_that_this_vagrant_does_not_know_names_the_pair
    assert_refused(/Vagrant \S+ does not support VirtualBox 7.9.0/,
                   up("VBOX_DOUBLE_VERSION" => "7.9.0", "VAGRANT_DEFAULT_PROVIDER" => nil))
  end

  def test_a_failed_boot_names_the_fix_and_the_machine_that_is_left
    publish_box(CENTOS, "centos")
    output = up("VBOX_DOUBLE_START_ERROR" => "AMD-V is in use (VERR_SVM_IN_USE)")
    assert_match(/VERR_SVM_IN_USE.*modprobe -r kvm_amd.*turtle1 .*vagrant destroy/m, output)
  end

  private

  def path(name)
    File.join(@work, name)
  end

  def write(name, text)
    FileUtils.mkdir_p(File.dirname(path(name)))
    File.write(path(name), text)
  end

  # Vagrant loads the user's own Vagrantfile before ours. Arm needs a newer Vagrant than Debian's.
  def pretend_host(cpu)
    write("home/Vagrantfile", <<~RUBY)
      RbConfig::CONFIG["host_cpu"] = "#{cpu}"
      #{'Vagrant.define_singleton_method(:version?) { |*| true }' if cpu == "arm64"}
    RUBY
  end

  def write_box(name, label)
    write("content/metadata.json", '{"provider": "virtualbox"}')
    write("content/box.ovf", label)
    write(name, "")
    system("tar", "-C", path("content"), "-cf", path(name), ".", exception: true)
  end

  def publish_box(url, label)
    write_box("sites/#{url}", label)
  end

  def catalog(name, architectures)
    providers = architectures.map do |url, architecture|
      { name: "virtualbox", url: url, architecture: architecture }
    end
    JSON.generate(name: name, versions: [{ version: "10.1.0", providers: providers }])
  end

  # Vagrant before 2.4 ignores architectures, and would take the last entry.
  def publish_almalinux
    boxes = %w[amd64 arm64].to_h { |cpu| ["https://boxes.example/#{cpu}.box", cpu] }
    boxes.each { |url, cpu| publish_box(url.delete_prefix("https://"), cpu) }
    write("sites/#{ALMALINUX}", catalog("almalinux/10", boxes))
  end

  def up(variables = {})
    vagrant("up", variables: variables)
  end

  def vagrant(*arguments, variables: {})
    environment = {
      "PATH" => "#{PROJECT}/.ci/doubles:#{ENV.fetch("PATH")}", "VAGRANT_HOME" => path("home"),
      "VAGRANT_DEFAULT_PROVIDER" => "virtualbox", "VAGRANT_CHECKPOINT_DISABLE" => "1",
      "VBOX_DOUBLE" => @work, "VBOX_DOUBLE_START_ERROR" => STOP, "LAB_BOX" => nil,
      "https_proxy" => @proxy, "CURL_CA_BUNDLE" => path("sites/ca.pem"),
      "VAGRANT_NO_PLUGINS" => "1" # so that Vagrant cannot fall back to this host's libvirt
    }
    Open3.capture2e(environment.merge(variables), "timeout", "120", "vagrant", *arguments,
                    chdir: path("lab")).first
  end

  def assert_boots(label, output)
    assert_includes(output, STOP)
    assert_equal(label, File.read(path("imported.ovf")))
  end

  def assert_refused(pattern, output)
    assert_match(pattern, output)
    assert_empty(Dir.glob("lab/.vagrant/machines/*/*/id", base: @work))
  end
end
