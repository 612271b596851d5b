# download-jdk.ps1 CACHE: with the user's consent, installs the Windows JDK of jdk-release in the folder CACHE.
# Consent is TURTLE_JDK_DOWNLOAD=yes, or the answer to a prompt. It must work in Windows PowerShell 5.1.
param([Parameter(Mandatory)][string] $Cache)
Set-StrictMode -Version Latest
$ErrorActionPreference = 'Stop'

function Get-Pinned([string] $Pattern) {
    $release = Get-Content -Raw -LiteralPath (Join-Path $PSScriptRoot 'jdk-release')
    [regex]::Match($release, $Pattern + '(\S+)').Groups[1].Value
}

function Test-Consent([string] $Question) {
    if ($env:TURTLE_JDK_DOWNLOAD -and $env:TURTLE_JDK_DOWNLOAD -ne 'ask') { return $env:TURTLE_JDK_DOWNLOAD -eq 'yes' }
    if ([Console]::IsInputRedirected) { return $false }
    [Console]::Error.Write("$Question [y/N] ")
    [Console]::ReadLine() -match '^y(es)?$'
}

[string] $version = Get-Pinned '\nversion='
[string] $build = Get-Pinned '\nbuild='
[string] $mirror = (Get-Pinned '\nrelease_url=').Replace('$version', $version).Replace('$build', $build)
if ($env:TURTLE_JDK_MIRROR) { $mirror = $env:TURTLE_JDK_MIRROR.TrimEnd('/') }
[string] $url = "$mirror/OpenJDK25U-jdk_x64_windows_hotspot_${version}_$build.zip"
[string] $jdk = Join-Path $Cache "temurin-$version"
[string] $question = "Turtle Lab needs a JDK 25 and found none.`n  from: $url`n  to:   $jdk`n" +
    "Download Eclipse Temurin $version (about 140 MB)?"
if (-not (Test-Consent $question)) { exit 1 }

# The JDK gets its name last, so that an interrupted download is never taken for one.
[string] $partial = Join-Path $Cache ".partial-$PID"
try {
    $null = [IO.Directory]::CreateDirectory($partial)
    [string] $zip = Join-Path $partial 'jdk.zip'
    # curl comes with Windows. Unlike Invoke-WebRequest, it shows progress without slowing the download.
    & curl.exe --fail --location --progress-bar --connect-timeout 30 --max-time 3600 --output $zip $url
    if ($LASTEXITCODE -ne 0) { throw 'the JDK download failed: try again, or set https_proxy or TURTLE_JDK_MIRROR' }
    [byte[]] $digest = [Security.Cryptography.SHA256]::Create().ComputeHash([IO.File]::ReadAllBytes($zip))
    if ([BitConverter]::ToString($digest).Replace('-', '') -ne (Get-Pinned 'x64_windows\) echo ')) {
        throw 'the JDK download has a wrong checksum, and was discarded'
    }
    Add-Type -AssemblyName System.IO.Compression.FileSystem
    [IO.Compression.ZipFile]::ExtractToDirectory($zip, $partial)
    if (Test-Path -LiteralPath $jdk) { [IO.Directory]::Delete($jdk, $true) }
    [IO.Directory]::Move([IO.Directory]::GetDirectories($partial)[0], $jdk)
    [Console]::Error.WriteLine("installed the JDK in $jdk")
} catch {
    [Console]::Error.WriteLine("turtlelab: $_")
    exit 1
} finally {
    if (Test-Path -LiteralPath $partial) { [IO.Directory]::Delete($partial, $true) }
}
