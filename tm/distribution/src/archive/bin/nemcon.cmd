@echo off
rem Runs the nemcon command line of an unpacked archive on Windows. Needs only Java 25 or newer. Tested only under Wine.
rem   JAVA_HOME         the Java to use (default: the java on the PATH)
rem   NEMCON_JAVA_OPTS  further JVM options; they override those set here
rem   NEMCON_CLASSPATH  further jars, such as a database's driver or a broker's client
setlocal
set "HOME_OF_NEMCON=%~dp0.."
set "JAVA=java"
if defined JAVA_HOME set "JAVA=%JAVA_HOME%\bin\java"
set "LIBRARIES=%HOME_OF_NEMCON%\lib\*"
set "MAIN=io.nemcon.cli.MainCommand"
set "FLAGS=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dnemcon.log.level=ERROR"
if "%~1"=="server" set "FLAGS=-XX:+ExitOnOutOfMemoryError -XX:FreqInlineSize=50 -XX:Tier3InvocationThreshold=50 -XX:Tier3MinInvocationThreshold=30 -XX:Tier3CompileThreshold=500 -XX:Tier0InvokeNotifyFreqLog=5 -XX:Tier0ProfilingStartPercentage=2000 -Dnemcon.log.level=INFO"
if "%~1"=="agent" set "FLAGS=-XX:+ExitOnOutOfMemoryError -Dnemcon.log.level=INFO"
if "%~1"=="demo" (
    set "FLAGS="
    set "LIBRARIES=%HOME_OF_NEMCON%\lib\*;%HOME_OF_NEMCON%\demo\*"
    set "MAIN=io.nemcon.demo.Launcher"
)
if defined NEMCON_CLASSPATH set "LIBRARIES=%LIBRARIES%;%NEMCON_CLASSPATH%"
"%JAVA%" --enable-native-access=ALL-UNNAMED %FLAGS% %NEMCON_JAVA_OPTS% -cp "%LIBRARIES%" %MAIN% %*
exit /b %ERRORLEVEL%
