@echo off
rem The command flotilla in a clone on Windows. It chooses between Node and Deno as bin/runtime.sh does.
setlocal
set DENO_NO_UPDATE_CHECK=1
set "flotilla_deno=deno"
if defined DENO set "flotilla_deno=%DENO%"

call node "%~dp0bin\node_version.cjs" >nul 2>&1
if %errorlevel% equ 0 goto node
call "%flotilla_deno%" --version >nul 2>&1
if %errorlevel% equ 0 goto deno
rem A Node that is too old says so itself.
call node --version >nul 2>&1
if %errorlevel% equ 0 goto node
echo flotilla: install Node 26 or newer (https://nodejs.org), or Deno 2.9 or newer (https://deno.com) 1>&2
exit /b 127

:deno
"%flotilla_deno%" run --no-config -A "%~dp0bin\without_node.js" %*
exit /b %errorlevel%

:node
node "%~dp0bin\flotilla.cjs" %*
