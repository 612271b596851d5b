module TurtleLab
  # A middleware around `vagrant up` that lets a provider remove only a machine that this command has created.
  # After a failed boot, vagrant-libvirt halts an existing machine, but destroys it if the guest ignores that halt.
  class ExistingMachineGuard
    def initialize(app, _env)
      @app = app
    end

    def call(env)
      env[:destroy_on_error] = false if env[:machine].id
      @app.call(env)
    end
  end
end
