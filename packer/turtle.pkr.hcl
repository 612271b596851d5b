// This template builds the image from which all machines of a lab boot: an operating system with turtled and labctl
// installed. The image has no node's settings, which Vagrant adds later. Each file in releases/ names an operating
// system and where to download it. README.md explains how to build.

variable "release" { type = string }
variable "version" { // prefix of the box version; default: the project's version
  type    = string
  default = ""
}
variable "source_url" { type = string }
variable "source_checksum" { type = string }
variable "iso_url" {
  type    = string
  default = "none"
}
variable "iso_checksum" {
  type    = string
  default = "none"
}
variable "iso_boot_command" {
  type    = string
  default = ""
}
variable "arch" {
  type    = string
  default = "x86_64"
}
variable "accelerator" { // default: hvf on macOS, else kvm
  type    = string
  default = ""
}
variable "cpu" {
  type    = string
  default = "host"
}
variable "memory" { // MiB; default: 2048 for a cloud image, 4096 for the network installer
  type    = number
  default = 0
}
variable "disk_size" { // at least that of the cloud image, which QEMU cannot shrink; the file is sparse
  type    = string
  default = "20G"
}
variable "qemu_binary" { // default: qemu-system-ARCH
  type    = string
  default = ""
}
variable "headless" { // false shows the machine's screen
  type    = bool
  default = true
}
variable "boot_wait" { // how long an ISO's boot menu gets to appear before Packer types
  type    = string
  default = "30s"
}
variable "firmware" { // default: QEMU's BIOS on x86_64, the installed UEFI image on aarch64
  type    = string
  default = ""
}
variable "packages" { // a folder of RPMs, .deb files or archives; default: packaging/bundle
  type    = string
  default = ""
}

locals {
  output = "packer/output"
  // Each build has its own work folder, so that the files of an aborted build never block the next one.
  work   = "${local.output}/build-${uuidv4()}"
  upload = "/var/tmp/turtlelab"
  bundle = "packaging/target/bundle/turtlelab.tar.gz"

  cloud_memory = var.memory > 0 ? var.memory : 2048
  iso_memory   = var.memory > 0 ? var.memory : 4096

  arm         = var.arch == "aarch64"
  macos       = fileexists("/System/Library/CoreServices/SystemVersion.plist")
  accelerator = var.accelerator != "" ? var.accelerator : (local.macos ? "hvf" : "kvm")
  machine     = local.arm ? "virt" : "q35"
  qemu_binary = var.qemu_binary != "" ? var.qemu_binary : "qemu-system-${var.arch}"

  // If the host lacks Debian's or Fedora's firmware package, QEMU looks for its own firmware in its data folder.
  aavmf    = "/usr/share/AAVMF/AAVMF_CODE.fd"
  uefi     = fileexists(local.aavmf) ? local.aavmf : "edk2-aarch64-code.fd"
  firmware = var.firmware == "" && local.arm ? local.uefi : var.firmware
  bios     = local.firmware == "" ? [] : [["-bios", local.firmware]]

  // The machine type virt rejects the plugin's "-boot once=d", and has neither a display nor a
  // keyboard for the boot command.
  virt = [
    ["-boot", "strict=off"],
    ["-device", "virtio-gpu-pci"],
    ["-device", "qemu-xhci"],
    ["-device", "usb-kbd"],
  ]
  qemu = concat([["-cpu", var.cpu]], local.bios, local.arm ? local.virt : [])
  // Tells cloud-init where to fetch its user-data. Packer fills in the {{ }} when it boots the machine.
  seed = "type=1,serial=ds=nocloud-net;s=http://{{ .HTTPIP }}:{{ .HTTPPort }}/"
  // Lets the installer fetch the kickstart from the host. Plugins before 1.1.0 do not set it.
  reach_host = ["modifyvm", "{{ .Name }}", "--nat-localhostreachable1", "on"]
}

// This source boots the release's cloud image, in which http/user-data creates the user vagrant.
source "qemu" "cloud" {
  iso_url          = var.source_url
  iso_checksum     = var.source_checksum
  disk_image       = true
  http_directory   = "packer/http"
  qemu_binary      = local.qemu_binary
  accelerator      = local.accelerator
  machine_type     = local.machine
  qemuargs         = concat(local.qemu, [["-smbios", local.seed]])
  format           = "qcow2"
  headless         = var.headless
  memory           = local.cloud_memory
  disk_size        = var.disk_size
  net_device       = "virtio-net"
  disk_interface   = "virtio"
  ssh_username     = "vagrant"
  ssh_password     = "vagrant"
  ssh_timeout      = "20m"
  boot_wait        = "5s"
  output_directory = "${local.work}-cloud"
  vm_name          = "turtle.qcow2"
  shutdown_command = "sudo systemctl poweroff"
}

// This source boots the release's ISO, and installs the system over the network as http/ks.cfg says.
source "qemu" "iso" {
  iso_url          = var.iso_url
  iso_checksum     = var.iso_checksum
  boot_command     = [var.iso_boot_command]
  http_directory   = "packer/http"
  qemu_binary      = local.qemu_binary
  accelerator      = local.accelerator
  machine_type     = local.machine
  qemuargs         = local.qemu
  format           = "qcow2"
  headless         = var.headless
  memory           = local.iso_memory
  disk_size        = var.disk_size
  net_device       = "virtio-net"
  disk_interface   = "virtio"
  ssh_username     = "vagrant"
  ssh_password     = "vagrant"
  ssh_timeout      = "60m"
  boot_wait        = var.boot_wait
  output_directory = "${local.work}-iso"
  vm_name          = "turtle.qcow2"
  shutdown_command = "sudo systemctl poweroff"
}

source "virtualbox-iso" "iso" {
  iso_url              = var.iso_url
  iso_checksum         = var.iso_checksum
  boot_command         = [var.iso_boot_command]
  http_directory       = "packer/http"
  guest_os_type        = "RedHat_64"
  guest_additions_mode = "disable"
  headless             = var.headless
  memory               = local.iso_memory
  cpus                 = 2
  disk_size            = 10240
  hard_drive_interface = "sata"
  rtc_time_base        = "UTC"
  ssh_username         = "vagrant"
  ssh_password         = "vagrant"
  ssh_timeout          = "60m"
  boot_wait            = var.boot_wait
  output_directory     = "${local.work}-virtualbox"
  vm_name              = "turtle"
  shutdown_command     = "sudo systemctl poweroff"
  vboxmanage           = [local.reach_host]
}

// This source installs the release's ISO in VirtualBox on Apple silicon.
source "virtualbox-iso" "arm64" {
  iso_url              = var.iso_url
  iso_checksum         = var.iso_checksum
  boot_command         = [var.iso_boot_command]
  http_directory       = "packer/http"
  guest_os_type        = "Oracle9_arm64"
  guest_additions_mode = "disable"
  headless             = var.headless
  memory               = local.iso_memory
  cpus                 = 2
  disk_size            = 10240
  firmware             = "efi"
  gfx_controller       = "vmsvga"
  gfx_vram_size        = 32
  hard_drive_interface = "virtio"
  iso_interface        = "virtio"
  rtc_time_base        = "UTC"
  ssh_username         = "vagrant"
  ssh_password         = "vagrant"
  ssh_timeout          = "60m"
  boot_wait            = var.boot_wait
  output_directory     = "${local.work}-virtualbox-arm64"
  vm_name              = "turtle"
  shutdown_command     = "sudo systemctl poweroff"
  // An Arm VM has no PS/2, and does not start with the IDE controller that the plugin always adds.
  vboxmanage = [
    ["storagectl", "{{ .Name }}", "--name", "IDE Controller", "--remove"],
    ["modifyvm", "{{ .Name }}", "--chipset", "armv8virtual", "--graphicscontroller", "qemuramfb"],
    ["modifyvm", "{{ .Name }}", "--usb-xhci", "on", "--keyboard", "usb", "--mouse", "usb"],
    ["modifyvm", "{{ .Name }}", "--audio-enabled", "off"],
    local.reach_host,
  ]
}

build {
  sources = [
    "source.qemu.cloud",
    "source.qemu.iso",
    "source.virtualbox-iso.iso",
    "source.virtualbox-iso.arm64",
  ]

  provisioner "shell-local" {
    inline = [var.packages == "" ? "packaging/bundle" : "true"]
  }
  provisioner "shell" {
    inline = [
      // sshd accepts logins before cloud-init has finished. ISO installations have no cloud-init.
      "sudo timeout 300 cloud-init status --wait >/dev/null 2>&1 || true",
      "mkdir -p ${local.upload}",
    ]
  }
  provisioner "file" {
    source      = var.packages == "" ? local.bundle : "${var.packages}/"
    destination = "${local.upload}/"
    generated   = var.packages == ""
  }
  provisioner "file" {
    sources     = ["bootstrap/dependencies.sh", "bootstrap/install.sh", "packer/seal.sh"]
    destination = "${local.upload}/"
  }
  provisioner "shell" {
    inline = [
      "sudo sh ${local.upload}/dependencies.sh faults",
      "sudo sh ${local.upload}/install.sh ${local.upload}",
      "sudo sh ${local.upload}/seal.sh",
      "sudo rm -rf ${local.upload}",
      "sync",
    ]
  }

  // The previous box stays valid until the new one is complete.
  post-processors {
    post-processor "vagrant" {
      output = "${local.work}/turtle-{{ .Provider }}.box"
    }
    post-processor "shell-local" {
      environment_vars = ["RELEASE=${var.release}"]
      inline = [
        "case $PACKER_BUILDER_TYPE in qemu) provider=libvirt ;; *) provider=virtualbox ;; esac",
        "mv ${local.work}/turtle-$provider.box ${local.output}",
        "rmdir ${local.work} || true",
        "packer/metadata ${local.output} ${var.version}",
      ]
    }
  }
}
