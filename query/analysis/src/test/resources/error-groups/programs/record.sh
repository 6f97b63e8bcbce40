#!/bin/sh
# Records the stack traces of two versions of each program into ../LANGUAGE-VERSION.txt. v2.patch moves lines, renumbers
# lambdas and generated classes, and adds a fault. Needs java, python3, node, go and dotnet 10 on the PATH.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
stdlib=$(python3 -c 'import sysconfig; print(sysconfig.get_path("stdlib"))')
export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 DOTNET_CLI_WORKLOAD_UPDATE_NOTIFY_DISABLE=1

# record LANGUAGE COMMAND...
record() {
  language=$1
  shift
  "$@" "${version}017" "${version}6229" >output
  sed -e "s|$work|/srv/releases|g" -e "s|$stdlib|/usr/lib/python3|g" output >"$here/../$language-v$version.txt"
}

for version in 1 2; do
  mkdir "$work/$version.0"
  cd "$work/$version.0"
  cp "$here"/Shop.* "$here"/shop.* .
  [ "$version" = 1 ] || patch -s -p1 <"$here/v2.patch"
  javac -g -d . Shop.java
  record java java shop.Shop
  record python python3 "$PWD/shop.py"
  record node node shop.js
  go build -trimpath -o shop-go shop.go
  record go ./shop-go
  echo '<configuration><packageSources><clear/></packageSources></configuration>' >nuget.config
  echo '<Project Sdk="Microsoft.NET.Sdk"><PropertyGroup><OutputType>Exe</OutputType><UseAppHost>false</UseAppHost>
    <TargetFramework>net10.0</TargetFramework><NuGetAudit>false</NuGetAudit></PropertyGroup></Project>' >Shop.csproj
  dotnet build --disable-build-servers -v quiet -o out
  record dotnet dotnet out/Shop.dll
done
