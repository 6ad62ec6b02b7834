#!/bin/sh
# Runs the installed Maven. If there is none, or if MVNW_REPOURL is set, it runs the version below,
# which it downloads once from the Maven repository at that address. ./build also finds the JDK.
set -eu

version=3.9.16
sha512=831a8591fe20c8243b1dbe7d71e3244f31d1665b0804b2e825e38cbbe5ce0cafb8338851f90780735568773e0a6cd07bbec107cda0b896b008b861075358b6f6

refuse() {
    echo "mvnw: $1" >&2
    exit 1
}

if [ -z "${MVNW_REPOURL:-}" ] && command -v mvn >/dev/null; then
    exec mvn "$@"
fi

name=apache-maven-$version
cache=${MAVEN_USER_HOME:-$HOME/.m2}/wrapper/concord
if [ ! -d "$cache/$name" ]; then
    [ -n "${MVNW_REPOURL:-}" ] || refuse "Maven is missing: no 'mvn' on the PATH.
Install Maven 3.8.7 or newer (Debian, Ubuntu: apt-get install maven; macOS: brew install maven),
or set MVNW_REPOURL to the address of Maven Central or a mirror, to download Maven $version."
    mkdir -p "$cache"
    work=$(mktemp -d "$cache/download.XXXXXX")
    trap 'rm -rf "$work"' EXIT
    trap 'exit 1' HUP INT TERM
    file=org/apache/maven/apache-maven/$version/$name-bin.tar.gz
    curl -fsSL -o "$work/archive" "${MVNW_REPOURL%/}/$file" ||
        refuse "cannot download $file. Check that curl is installed and that MVNW_REPOURL is a Maven repository."
    found=$({ sha512sum || shasum -a 512; } <"$work/archive" 2>/dev/null)
    [ "${found%% *}" = "$sha512" ] ||
        refuse "$file has the SHA-512 ${found%% *} instead of $sha512. Use another repository."
    tar -xzf "$work/archive" -C "$work"
    # A concurrent run may have been faster.
    mv "$work/$name" "$cache" 2>/dev/null || [ -d "$cache/$name" ]
    rm -rf "$work"
fi
exec "$cache/$name/bin/mvn" "$@"
