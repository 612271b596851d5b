require "json"

module TurtleLab
  # The labs in this user's other folders, as Vagrant's index of all machines knows them.
  class LabIndex
    # The forwarded ports of two labs lie this far apart, so that a halted lab's ports lead to no other lab.
    PORT_STEP = 20

    def initialize(root)
      @root = root
    end

    def others
      folders.filter_map do |folder|
        next if File.identical?(folder, @root) || !LabConfig.remembered?(folder)

        LabConfig.new(folder)
      rescue LabError
        nil # that folder's own commands report it
      end
    end

    def free_port_offset
      taken = others.map(&:port_offset)
      0.step(by: PORT_STEP).find { |offset| !taken.include?(offset) }
    end

    private

    # Not Vagrant's MachineIndex: it takes a lock, and no environment exists while a Vagrantfile loads.
    def folders
      index = JSON.parse(Vagrant.user_data_path.join("data/machine-index/index").read)
      index.fetch("machines", {}).values.filter_map { |machine| machine["vagrantfile_path"] }.uniq
    rescue Errno::ENOENT, JSON::ParserError
      []
    end
  end
end
