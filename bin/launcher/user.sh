# shellcheck shell=bash
# Chooses the user of a server that root starts with zkServer.sh: change_user. See decision 0171.
: "${config:?}" "${verb:?}" "${zabra_unreadable?}" "${zabra_caller_home?}" "${zabra_caller_cache?}"

# unwritable PATH: names the path if the owner can neither write nor create it.
unwritable() {
    local path=$1
    while [ ! -e "$path" ]; do path=$(dirname "$path"); done
    "${as_owner[@]}" test -w "$path" || echo "cannot write $1"
}

# Names the files that the owner cannot use. Those in version-2 show who has run the server so far.
file_problems() {
    local directory newest
    for directory in "$(setting dataDir)" "$(setting dataLogDir)"; do
        [ -n "$directory" ] || continue
        directory+=/version-2
        unwritable "$directory"
        # shellcheck disable=SC2012
        newest=$(ls -t "$directory"/log.* 2>/dev/null | sed -n 1p)
        [ -z "$newest" ] || unwritable "$newest"
        # shellcheck disable=SC2016
        "${as_owner[@]}" "$BASH" -p -c 'for file in "$0"/log.* "$0"/snapshot.* "$0"/*Epoch "$0"/zabra.lock; do
            [ -r "$file" ] || [ ! -e "$file" ] || echo "cannot read $file"; done' "$directory"
    done
    [ "$verb" != start-foreground ] || return 0
    unwritable "$(pid_file)"
    # If the whole directory is closed, start() chooses another one, or the check reports it.
    [ -n "$(unwritable "$ZOO_LOG_DIR")" ] || unwritable "$(USER=${USER:-$owner} output_file)"
}

# Names the server's ports that only root may open.
port_problems() {
    local first port kinds='client|http|https|health.|console.|jmxremote.'
    [ "$(setting 'admin\.enableServer')" = false ] || kinds+='|server'
    first=$(cat /proc/sys/net/ipv4/ip_unprivileged_port_start 2>/dev/null) || first=1024
    for port in $(
        {
            grep -v '^[[:space:]]*[#!]' "$config"
            echo "${JVMFLAGS:-} ${SERVER_JVMFLAGS:-}" | tr ' ' '\n'
            env | grep ^ZABRA_SET_
        } | grep -iE "($kinds)port[[:space:]]*[=:]" | sed 's/.*[=:]//' | tr -d '\r'
        own_line | sed 's/\[[^]]*\]//g' | tr ':;|' '   '
    ); do
        [[ ! $port =~ ^[1-9][0-9]*$ ]] || [ "$port" -ge "$first" ] || echo "cannot open port $port"
    done
}

# check_problem [COMMAND...]: prints why the server's own check fails under that command. The check needs Java and the jars,
# and reads the keys, the JAAS file and the settings of the log.
check_problem() {
    local said
    if said=$(within 60 "$@" "$ZOOBINDIR/zabra" server --check --set config.strict=false "$config" 2>&1 </dev/null); then
        printf '%s\n' "$said" | sed -n 's/.*could not start the server here: //p'
    elif [ $? != 137 ]; then
        # A check that has run out of time says nothing about the user.
        printf '%s\n' "$said" | grep -v $'^\t' | tail -n 1
    fi
}

# Prints why root can run this server and the owner cannot. Prints nothing if the owner can.
owner_problem() (
    prepare 2>/dev/null
    problem=$(file_problems; port_problems)
    if [ -z "$problem" ]; then
        # A server in the foreground can do without a log file.
        [ "$verb" != start-foreground ] || unset ZOO_LOG_DIR
        problem=$(check_problem "${as_owner[@]}")
        # A mistake that also stops root must not leave files of root behind.
        [[ -z $problem || -z $(check_problem env) ]] || problem=
    fi
    echo "${problem%%$'\n'*}"
)

# A server of root makes files that the owner of the data cannot write later. So that owner runs it, if the owner can.
change_user() {
    local owner data as_owner problem
    # The setpriv of BusyBox cannot change the user.
    [[ -z $zabra_unreadable && $(setpriv --help 2>&1) == *--reuid* ]] || return 0
    data=$(setting dataDir)
    owner=$(stat -L -c %U "$data" 2>/dev/null)
    case $owner in '' | root | UNKNOWN) return 0 ;; esac
    # The server looks for its cache in its home. So it gets the owner's, unless an environment file has chosen one.
    as_owner=(env)
    [ "${XDG_CACHE_HOME:-}" != "$zabra_caller_cache" ] || as_owner+=(-u XDG_CACHE_HOME)
    [ "${HOME:-}" != "$zabra_caller_home" ] ||
        as_owner+=("HOME=$({ getent passwd "$owner" || grep "^$owner:" /etc/passwd; } 2>/dev/null | cut -d: -f6)")
    as_owner+=(setpriv --reuid "$owner" --regid "$(id -g "$owner")" --init-groups)
    # Process 1 of a container ignores a signal that it does not handle.
    trap 'exit 143' TERM
    problem=$(owner_problem)
    if [ -n "$problem" ]; then
        echo "Running as root. User $owner owns $data, but cannot run this server: $problem" >&2
        return 0
    fi
    echo "Running as $owner, who owns $data" >&2
    if [ "$verb" = restart ]; then
        # The old server may be root's.
        stop || exit
        verb=start
    fi
    ZABRA_ENV_READ=yes exec "${as_owner[@]}" "$ZOOBINDIR/zkServer.sh" "$verb" "$config"
}
