@echo off
rem Clusterwright's command line, on the Java in JAVA_HOME or on the PATH.
setlocal DisableDelayedExpansion
rem A java.exe beside a design must not be run.
set NoDefaultCurrentDirectoryInExePath=1
set "cli=%~dp0..\cli"
set "java=java.exe"
if defined JAVA_HOME if exist "%JAVA_HOME%\bin\java.exe" set "java=%JAVA_HOME%\bin\java.exe"
set "jars=%cli%\*"
"%java%" --dry-run -cp "%jars%" org.clusterwright.cli.Main > nul 2>&1
if errorlevel 1 (
  echo clusterwright: needs Java 25 or newer; install it, or set JAVA_HOME 1>&2
  exit /b 2
)
set "flags=%cli%\flags"
if exist "%flags%-%~n1" set "flags=%flags%-%~n1"
"%java%" "@%flags%" -cp "%jars%" org.clusterwright.cli.Main %*
exit /b %errorlevel%
