require "minitest/autorun"
require "tmpdir"
require "vagrant"
require_relative "../../bootstrap/vagrant/plugin"

# The advice of the Vagrantfile on other hosts than Linux.
class VagrantHostTest < Minitest::Test
  Machine = Struct.new(:env, :data_dir, :name, :provider_name)

  def on_windows(&block)
    Vagrant::Util::Platform.stub(:windows?, true, &block)
  end

  def failure_of_up(error, files: %w[id])
    Dir.mktmpdir do |root|
      files.each { |name| File.write("#{root}/#{name}", "") }
      machine = Machine.new(Struct.new(:root_path).new(root), Pathname(root), "turtle1", :virtualbox)
      reporter = TurtleLab::UpFailureReporter.new(->(_) { raise error }, nil)
      assert_raises(TurtleLab::LabError) { reporter.call(machine: machine) }.message
    end
  end

  def test_a_variable_is_spelled_for_the_users_shell
    assert_equal("A=1 vagrant up", TurtleLab::HostShell.with_variable("A", 1))
    on_windows do
      assert_equal("$env:A='1'; vagrant up", TurtleLab::HostShell.with_variable("A", 1))
      ENV["PROMPT"] = "$P$G"
      assert_equal('set "A=1" && vagrant up', TurtleLab::HostShell.with_variable("A", 1))
    ensure
      ENV.delete("PROMPT")
    end
  end

  def test_windows_is_not_sent_to_a_labctl_that_it_lacks
    assert_includes(failure_of_up("failed"), "labctl doctor")
    on_windows { refute_includes(failure_of_up("failed"), "labctl") }
  end

  def test_vmware_fusion_is_told_to_use_virtualbox
    refusal = "Networks with custom subnet/mask values are not supported on this platform"
    assert_includes(failure_of_up(refusal), "--provider virtualbox")
  end

  def test_a_machine_that_has_worked_is_not_told_to_change_its_box
    message = failure_of_up(Vagrant::Errors::VMBootTimeout, files: %w[id provisioned])
    assert_includes(message, "vagrant halt --force turtle1")
    refute_match(/vagrant destroy|LAB_BOX/, message)
  end

  def test_a_boot_timeout_blames_the_cpu_level_only_on_x86
    [true, false].each do |arm|
      TurtleLab::BoxSelector.stub(:new, Struct.new(:arm?).new(arm)) do
        assert_equal(!arm, failure_of_up(Vagrant::Errors::VMBootTimeout).include?("x86-64-v3"))
      end
    end
  end
end
