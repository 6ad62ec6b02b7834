#!/bin/sh
# Runs the installed Maven. If that is missing or too old, or if MVNW_REPOURL is set, it runs the version
# below, which it downloads once from the Maven repository at that address. ./build also finds the JDK.
set -eu

version=3.10.3
sha512=7d3df2acfb4fd2a6e0e2bd19509e336484cc7c205e6c26bdba4cf5656a6513ee64d97e8de0350eb484b8e905c9b4b0058b9a14086293fed788599b593a3c16ff

refuse() {
    echo "mvnw: $1" >&2
    exit 1
}

# An older Maven fails before it reaches the check in pom.xml, with a plugin's message.
problem="Maven is missing: no 'mvn' on the PATH."
if [ -z "${MVNW_REPOURL:-}" ] && command -v mvn >/dev/null; then
    installed=$(mvn --batch-mode --version 2>/dev/null | sed -n 's/.*Apache Maven \([0-9.]*\).*/\1/p')
    case $installed in
        [12].* | 3.[0-9].*) problem="Concord needs Maven 3.10, and 'mvn' on the PATH is $installed." ;;
        *) exec mvn "$@" ;;
    esac
fi

name=apache-maven-$version
cache=${MAVEN_USER_HOME:-$HOME/.m2}/wrapper/concord
if [ ! -d "$cache/$name" ]; then
    [ -n "${MVNW_REPOURL:-}" ] || refuse "$problem
Install Maven 3.10 or newer,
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
