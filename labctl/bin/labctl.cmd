@echo off
rem labctl for Windows, where it drives the Vagrant machines. See docs\guide\vagrant.md.
rem Paths may contain parentheses, so this file has no blocks.
setlocal EnableExtensions DisableDelayedExpansion

rem The arguments travel in variables. The class CmdArguments reads them, and explains why.
set TURTLE_ARGUMENTS=
set TURTLE_ARGUMENTS= %* #end
setlocal EnableDelayedExpansion
set "TURTLE_CMD_LINE=!CMDCMDLINE!"
setlocal DisableDelayedExpansion

call :find_root
rem This jar is labctl together with the test runner. A machine builds it during `vagrant up`.
rem The folder of `labctl init --driver vagrant` has it ready.
set "turtle_jar=%turtle_root%\labctl\lib\windows.jar"
if not exist "%turtle_jar%" set "turtle_jar=%turtle_root%\features\target\turtlelab-test.jar"
if not exist "%turtle_jar%" goto no_jar

set "turtle_cache=%LOCALAPPDATA%\turtlelab\jdk"
call :find_java
if not defined turtle_java powershell -NoProfile -ExecutionPolicy Bypass -File "%turtle_root%\labctl\launcher\download-jdk.ps1" "%turtle_cache%" >&2
if not defined turtle_java call :find_java
if not defined turtle_java goto no_java

rem The console shows UTF-8 while labctl runs. chcp would consume labctl's standard input.
set turtle_page=
for /f "tokens=2 delims=:." %%p in ('chcp ^<nul') do set turtle_page=%%p
if defined turtle_page chcp 65001 <nul >nul
rem After Ctrl-C, cmd offers to skip the remaining lines, so the same line restores the code page.
"%turtle_java%" "@%turtle_root%\labctl\launcher\windows-flags" -cp "%turtle_jar%" turtlelab.labctl.cli.Labctl --arguments-from-cmd & call set "turtle_status=%%ERRORLEVEL%%" & if defined turtle_page chcp %turtle_page% <nul >nul
exit /b %turtle_status%

rem Only in a subroutine does cmd know the folder of a file that was called in quotes from the PATH.
:find_root
for %%r in ("%~dp0..\..") do set "turtle_root=%%~fr"
exit /b

rem Sets turtle_java. A JDK that the user has chosen comes first, then an installed 25, then a newer one.
:find_java
set turtle_java=
for %%h in ("%TURTLE_JAVA_HOME%" "%JAVA_HOME%") do call :try_java "%%~h"
for %%j in (java.exe) do if not "%%~$PATH:j"=="" call :try_java "%%~$PATH:j\..\.."
for %%v in (25 "") do for %%k in ("Eclipse Adoptium" Java Microsoft Zulu "Amazon Corretto") do call :search "%ProgramFiles%\%%~k" %%v
for %%k in ("%turtle_cache%" "%USERPROFILE%\.jdks") do call :search "%%~k" ""
exit /b

:search
if not exist "%~1" exit /b
pushd "%~1"
for /d %%h in (*%~2*) do call :try_java "%~1\%%h"
popd
exit /b

:try_java
if defined turtle_java exit /b
if not exist "%~1\bin\java.exe" exit /b
if not exist "%~1\release" exit /b
set turtle_version=0
for /f "usebackq tokens=1,2 delims==.-" %%a in ("%~1\release") do if "%%a"=="JAVA_VERSION" set turtle_version=%%b
set turtle_version=%turtle_version:"=%
if %turtle_version% geq 25 set "turtle_java=%~f1\bin\java.exe"
exit /b

:no_jar
>&2 echo labctl: it is not built yet. Run `vagrant up` in "%turtle_root%", which builds it in a machine.
>&2 echo If the machines exist already, run `vagrant provision`. For a lab without machines, use WSL 2.
exit /b 1

:no_java
>&2 echo labctl: no Java 25 or newer was found in TURTLE_JAVA_HOME, JAVA_HOME, the PATH or Program Files.
>&2 echo Install one with `winget install EclipseAdoptium.Temurin.25.JDK`, or set the variable
>&2 echo TURTLE_JDK_DOWNLOAD to yes, so that labctl downloads one.
exit /b 1
