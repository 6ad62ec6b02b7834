#!/usr/bin/env bash
# Starts and stops the cluster under test, on loopback.
#   server.sh start DIR [MEMBERS] [--FLAG=VALUE]...  create or resume a cluster; print its client addresses
#   server.sh start-one DIR INDEX                    restart one member
#   server.sh stop DIR [INDEX]                       stop all members, or one
#   server.sh kill DIR [INDEX]                       the same with SIGKILL
# SERVER_PROGRAM takes etcd's flags; the default is the one in EXAMINED_IMAGE or jlink/target/image.
# SERVER_CERT and SERVER_KEY enable TLS for clients.
set -euo pipefail
. "$(dirname "$0")/common.sh"
(($# >= 2)) || usage
dir=$2
program=${SERVER_PROGRAM:-$image/etcd/bin/etcd}
scheme=http${SERVER_CERT:+s}

# Most servers live for seconds, so a cheap start matters more than peak speed.
export CONCORD_JAVA_OPTS=${CONCORD_JAVA_OPTS--XX:TieredStopAtLevel=1 -XX:-VerifySharedSpaces -XX:+UseSerialGC -Xmx1g -Dconcord.warm-up=false}

create() {
    local i client peer cluster=
    mkdir -p "$dir"
    for ((i = 0; i < $1; i++)); do
        port_pair >"$dir/$i.ports"
        read -r client peer <"$dir/$i.ports"
        cluster+="${cluster:+,}m$i=http://127.0.0.1:$peer"
    done
    shift
    [[ $* == *--election-timeout* ]] || set -- --heartbeat-interval=50 --election-timeout=500 "$@"
    printf '%s\n' "--initial-cluster=$cluster" "$@" >"$dir/flags"
}

members() { find "$dir" -maxdepth 1 -name '*.ports' -printf '%f\n' 2>/dev/null | cut -d. -f1 | sort -n; }

# A zombie has stopped once all its threads have.
running() {
    local -a stat
    [ -f "$dir/$1.pid" ] && read -ra stat 2>/dev/null <"/proc/$(<"$dir/$1.pid")/stat" &&
        [[ ${stat[2]} != Z || ${stat[19]} -gt 1 ]]
}

launch() {
    local client peer flags
    ! running "$1" || return 0
    read -r client peer <"$dir/$1.ports"
    mapfile -t flags <"$dir/flags"
    # etcd reads ETCD_* as flags.
    env -u ETCD_EXAMINED "$program" --name "m$1" --data-dir "$dir/$1" --logger zap --log-level warn \
        --listen-client-urls "$scheme://127.0.0.1:$client" --advertise-client-urls "$scheme://127.0.0.1:$client" \
        --listen-peer-urls "http://127.0.0.1:$peer" --initial-advertise-peer-urls "http://127.0.0.1:$peer" \
        ${SERVER_CERT:+--cert-file "$SERVER_CERT" --key-file "$SERVER_KEY"} "${flags[@]}" \
        >>"$dir/$1.out" 2>&1 </dev/null &
    echo $! >"$dir/$1.pid"
}

await_health() {
    local client deadline=$((SECONDS + 120))
    read -r client _ <"$dir/$1.ports"
    while running "$1" && ((SECONDS < deadline)); do
        if listening "$client" &&
            [[ $(curl -sk --noproxy '*' --max-time 5 "$scheme://127.0.0.1:$client/health") == *true* ]]; then
            return
        fi
        sleep 0.3
    done
    fail "member $1 of $dir did not become healthy. Its output ends with:"$'\n'"$(tail -20 "$dir/$1.out")"
}

has_quorum() {
    local i lead=0
    for i in $(members); do
        if running "$i"; then lead=$((lead + 1)); else lead=$((lead - 1)); fi
    done
    ((lead > 0))
}

# end SIGNAL INDEX...
end() {
    local i deadline=$((SECONDS + 30))
    for i in "${@:2}"; do ! running "$i" || kill "-$1" "$(<"$dir/$i.pid")" || true; done
    for i in "${@:2}"; do
        while running "$i"; do
            if ((SECONDS > deadline)); then
                echo "member $i of $dir did not stop within 30 s; killing it" >&2
                kill -KILL "$(<"$dir/$i.pid")" || true
            fi
            sleep 0.05
        done
        rm -f "$dir/$i.pid"
    done
}

case $1 in
    start)
        command -v "$program" >/dev/null || fail "$program is missing; see tests/interop/etcd/README.md"
        [ -f "$dir/flags" ] || create "${3:-1}" "${@:4}"
        for i in $(members); do launch "$i"; done
        for i in $(members); do await_health "$i"; done
        sed 's/^/127.0.0.1:/; s/ .*//' "$dir"/*.ports
        ;;
    start-one)
        launch "$3"
        if has_quorum; then await_health "$3"; fi
        ;;
    stop) end TERM ${3:-$(members)} ;;
    kill) end KILL ${3:-$(members)} ;;
    *) usage ;;
esac
