@echo off
rem Runs the nemcon command line from this checkout on Windows, in any folder. Needs only a JDK 25 or newer and Maven.
rem Builds first on first use, and whenever a source file is newer than the last build (into target, without tests).
rem   JAVA_HOME         the JDK to use (default: the java on the PATH)
rem   NEMCON_JAVA_OPTS  further JVM options; they override those set here
rem   NEMCON_CLASSPATH  further jars, such as a database's driver or a broker's client
setlocal
set "CHECKOUT=%~dp0."
set "JAVA=java"
if defined JAVA_HOME set "JAVA=%JAVA_HOME%\bin\java"
set "QUICK_START=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"
if "%~1 %~2"=="help torture" shift
if "%~1 %~2"=="help bench" shift
if "%~1 %~2"=="help simulate" shift
if "%~1"=="torture" goto needs_unix
if "%~1"=="bench" goto needs_unix
if "%~1"=="simulate" goto needs_unix

set "BUILDS=%CHECKOUT%\target\launcher-windows"
"%JAVA%" %QUICK_START% --source 25 "%CHECKOUT%\tm\demo\src\launcher\BuildIfNeeded.java" "%CHECKOUT%" "%BUILDS%"
if "%ERRORLEVEL%"=="3" exit /b 1
if not "%ERRORLEVEL%"=="0" goto no_jdk
set /p BUILD=<"%BUILDS%\current"
set "LIBRARIES=%BUILDS%\%BUILD%\classpath.jar"
if defined NEMCON_CLASSPATH set "LIBRARIES=%LIBRARIES%;%NEMCON_CLASSPATH%"

set "MAIN=io.nemcon.demo.Launcher"
set "FLAGS=%QUICK_START% -Dnemcon.log.level=ERROR"
if "%~1"=="server" set "MAIN=io.nemcon.cli.MainCommand"
if "%~1"=="server" set "FLAGS=-XX:+ExitOnOutOfMemoryError -XX:FreqInlineSize=50 -XX:Tier3InvocationThreshold=50 -XX:Tier3MinInvocationThreshold=30 -XX:Tier3CompileThreshold=500 -XX:Tier0InvokeNotifyFreqLog=5 -XX:Tier0ProfilingStartPercentage=2000 -Dnemcon.log.level=INFO"
if "%~1"=="agent" set "MAIN=io.nemcon.cli.MainCommand"
if "%~1"=="agent" set "FLAGS=-XX:+ExitOnOutOfMemoryError -Dnemcon.log.level=INFO"
if "%~1"=="demo" set "FLAGS="
"%JAVA%" --enable-native-access=ALL-UNNAMED %FLAGS% %NEMCON_JAVA_OPTS% -cp "%LIBRARIES%" %MAIN% %*
exit /b %ERRORLEVEL%

:needs_unix
echo nemcon: %~1 is not available on Windows: run ./nemcon %~1 on Linux, for example in WSL. 1>&2
exit /b 2

:no_jdk
echo nemcon: "%JAVA%" could not run the build: install a JDK 25 or newer, or set JAVA_HOME to one. 1>&2
exit /b 1
