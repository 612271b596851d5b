require "fog/core"
require "minitest/autorun"
require "tmpdir"
require "vagrant"
require "vagrant-libvirt"
require "vagrant-libvirt/action"
require_relative "../../bootstrap/vagrant/plugin"

# A guest that hangs in its boot, under vagrant-libvirt's own actions. Only the steps that call libvirt are replaced.
class VagrantBootTest < Minitest::Test
  Action = VagrantPlugins::ProviderLibvirt::Action
  ID = "c1bcbec0-6c8e-4c7f-be26-b8ecf10376ca".freeze
  Domain = Struct.new(:state, :boot_error)

  class << self
    attr_accessor :domain

    def replace_step(name, &effect)
      step = Action.const_get(name)
      step.define_method(:initialize) { |app, *| @app = app }
      step.define_method(:call) do |env|
        effect&.call(env, VagrantBootTest.domain)
        @app.call(env)
      end
    end

    def timeout
      Fog::Errors::TimeoutError.new("The specified wait_for timeout (2 seconds) was exceeded")
    end
  end

  %i[ConfigValidate BoxCheckOutdated SetNameOfDomain HandleStoragePool HandleBox HandleBoxImage CreateDomainVolume
     ResolveDiskSettings CreateNetworks CreateNetworkInterfaces PrepareNFSValidIds SyncedFolderCleanup SyncedFolders
     PrepareNFSSettings ShareFolders SetBootOrder ClearForwardedPorts PruneNFSExports DestroyNetworks GracefulHalt
     IsSuspended].each { |name| replace_step(name) { |env, _| env[:result] = false } }
  replace_step(:CreateDomain) do |env, domain|
    env[:machine].id = ID
    domain.state = :shutoff
  end
  replace_step(:StartDomain) { |_, domain| domain.state = :running }
  replace_step(:WaitTillUp) { |_, domain| raise domain.boot_error }
  replace_step(:ShutdownDomain) { raise timeout } # as the real step does when the guest ignores the power button
  replace_step(:DestroyDomain) { |_, domain| domain.state = :not_created }
  Vagrant.plugin("2").manager.providers[:libvirt].first.class_eval do
    define_method(:state) { Vagrant::MachineState.new(VagrantBootTest.domain.state, "", "") }
    define_method(:driver) { raise Minitest::Assertion, "a step calls libvirt: #{caller(1, 3)}" }
  end

  def setup
    @root = Dir.mktmpdir
    ENV.update("VAGRANT_HOME" => "#{@root}/home", "VAGRANT_CHECKPOINT_DISABLE" => "1")
    File.write("#{@root}/Vagrantfile", 'Vagrant.configure("2") { |it| it.vm.define(:turtle1); it.vm.box = "box" }')
  end

  def teardown
    FileUtils.rm_rf(@root)
  end

  def record_provisioned_machine
    folder = "#{@root}/.vagrant/machines/turtle1/libvirt"
    FileUtils.mkdir_p(folder)
    File.write("#{folder}/id", ID)
    File.write("#{folder}/provisioned", "")
  end

  # Returns the message with which `vagrant up` fails.
  def fail_to_boot(state, error)
    self.class.domain = Domain.new(state, error)
    machine = Vagrant::Environment.new(cwd: @root).machine(:turtle1, :libvirt)
    assert_raises(Vagrant::Errors::VagrantError) { machine.action(:up, destroy_on_error: true) }.message
  end

  def test_an_existing_machine_survives_a_failed_or_interrupted_boot
    [self.class.timeout, Vagrant::Errors::VMBootTimeout, Vagrant::Errors::VagrantInterrupt].each do |error|
      record_provisioned_machine
      fail_to_boot(:shutoff, error)
      assert_equal(:running, self.class.domain.state, error.to_s)
      assert_path_exists("#{@root}/.vagrant/machines/turtle1/libvirt/id")
    end
  end

  def test_a_new_machine_that_does_not_boot_is_removed
    assert_match(/DHCP/, fail_to_boot(:not_created, self.class.timeout))
    assert_equal(:not_created, self.class.domain.state)
  end

  def test_a_machine_that_has_worked_gets_advice_that_keeps_its_data
    [self.class.timeout, Vagrant::Errors::VMBootTimeout].each do |error|
      record_provisioned_machine
      message = fail_to_boot(:shutoff, error)
      assert_match(/console #{ID}.*destroy #{ID}.*turtle1 keeps its data: `vagrant up turtle1`/m, message)
      refute_match(/vagrant destroy|LAB_BOX/, message)
    end
  end
end
