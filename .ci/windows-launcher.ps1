# Runs labctl.cmd from PowerShell on a real Windows, after a build. It needs no machine.
Set-StrictMode -Version Latest
# A hosted runner sets Stop, under which PowerShell 5.1 ends at a program's first line on stderr.
$ErrorActionPreference = 'Continue'
$env:Path += ";$PSScriptRoot\..\labctl\bin"

function Assert-Labctl([int] $Status, [string] $Text, [string[]] $Words) {
    [string] $output = (labctl @Words 2>&1 | ForEach-Object { "$_" }) -join "`n"
    Write-Output $output
    if ($LASTEXITCODE -ne $Status -or -not $output.Contains($Text)) {
        throw "labctl $Words exited with $LASTEXITCODE; expected $Status and '$Text'"
    }
}

Assert-Labctl 0 'labctl' version
Assert-Labctl 1 'WSL 2' up
Assert-Labctl 1 "no command 'R&D 5% *'" 'R&D 5% *'
Assert-Labctl 1 'double quote' ctl, put, key, '{"a":1}'
Assert-Labctl 1 'cmd has changed' ctl, put, key, 'a^b'
exit 0
