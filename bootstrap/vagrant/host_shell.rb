module TurtleLab
  # Spells advice so that the user can type it on this host.
  module HostShell
    def self.windows?
      Vagrant::Util::Platform.windows?
    end

    # A command with a variable. On Windows only cmd sets PROMPT, and only Git Bash sets MSYSTEM.
    def self.with_variable(name, value, command = "vagrant up")
      return "#{name}=#{value} #{command}" if !windows? || ENV.key?("MSYSTEM")
      return "set \"#{name}=#{value}\" && #{command}" if ENV.key?("PROMPT")

      "$env:#{name}='#{value}'; #{command}"
    end
  end
end
