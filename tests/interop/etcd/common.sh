# Shared by the scripts in this directory.
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=${here%/tests/interop/etcd}
image=${EXAMINED_IMAGE:-$root/jlink/target/image}
work=${EXAMINER_DIR:-$here/target/examiners}
server=$here/server.sh

fail() {
    echo "${0##*/}: $1" >&2
    exit 1
}

# Prints the comment at the top of the script.
usage() {
    sed -n '2,/^set/s/^# \?//p' "$0" >&2
    exit 2
}

# need COMMAND DEBIAN_PACKAGES
need() { command -v "$1" >/dev/null || fail "$1 is missing; on Debian: apt-get install $2"; }

listening() { [ -n "$(ss -Hltn "sport = :$1")" ]; }

# Prints an even port and the next one. They lie below the ephemeral range and come from a counter
# that parallel runs share, so they stay free while a member restarts.
port_pair() (
    need ss iproute2
    counter=/tmp/concord-examiner-ports.$UID
    exec 9>>"$counter"
    flock 9
    port=$(<"$counter")
    [[ $port =~ ^[0-9]+$ ]] || port=0
    while port=$((port < 12000 || port > 19000 ? 12000 : port + 2)); listening $port || listening $((port + 1)); do :; done
    echo $port >"$counter"
    echo $port $((port + 1))
)

# Creates the directory $data. On exit, calls `finish`, stops the clusters in it and removes it.
scratch() {
    data=$(mktemp -d)
    trap 'set +e; finish; for each in "$data"/*/flags; do "$server" kill "${each%/*}"; done
        if [ -n "${KEEP:-}" ]; then echo "kept $data"; else rm -rf "$data"; fi' EXIT
}
finish() { :; }

# Repeats a command until it succeeds.
await() {
    local deadline=$((SECONDS + 120))
    until "$@" >/dev/null 2>&1; do
        ((SECONDS < deadline)) || fail "no success within 120 s: $*"
        sleep "${poll:-0.5}"
    done
}

has_lines() { (($(wc -l <"$1") >= $2)); }

step() { printf '%4d s  %s\n' $SECONDS "$*"; }
