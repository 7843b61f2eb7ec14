@node "%~dp0bin\flotilla.cjs" %*
