# shellcheck shell=bash
# Chooses the user of a server that root starts with zkServer.sh: change_user. See decision 0171.
# For root's check, it tests the user of a running service: service_problem.
: "${config:?}"

# Names the files that the owner cannot use. Those in version-2 show who has run the server so far.
file_problems() {
    local directory newest
    for directory in "$(setting dataDir)" "$(setting dataLogDir)"; do
        [ -n "$directory" ] || continue
        directory+=/version-2
        can_write "$directory" || echo "cannot write $directory"
        # shellcheck disable=SC2012
        newest=$(ls -t "$directory"/log.* 2>/dev/null | sed -n 1p)
        [ -z "$newest" ] || can_write "$newest" || echo "cannot write $newest"
        # shellcheck disable=SC2016
        "${as_owner[@]}" "$BASH" -p -c 'for file in "$0"/log.* "$0"/snapshot.* "$0"/*Epoch "$0"/zabra.lock; do
            [ -r "$file" ] || [ ! -e "$file" ] || echo "cannot read $file"; done' "$directory"
    done
}

# check_problem [COMMAND...]: prints why the server's own check fails under that command. The check needs Java and the jars,
# and reads the keys, the JAAS file and the settings of the log.
check_problem() {
    local said
    said=$(ZABRA_CHECK_AS_SERVER=yes within 60 "$@" "$ZOOBINDIR/zabra" server --check --set config.strict=false "$config" 2>&1 </dev/null)
    # A check that has run out of time says nothing about the user.
    case $? in 0 | 137) ;; *) printf '%s\n' "$said" | grep -v $'^\t' | sed -n '$s/^\(zabra: \)\{0,1\}//p' ;; esac
}

# owner_problem [KNOWN]: prints why root can run this server and the owner cannot. Prints nothing if the owner can.
# KNOWN has the reasons that the caller has found already.
owner_problem() {
    local problem
    problem=$(file_problems)
    problem=${problem:-${1:-}}
    if [ -z "$problem" ]; then
        problem=$(check_problem "${as_owner[@]}")
        # A mistake that also stops root must not leave files of root behind. But only root can ever open a forbidden port.
        [[ -z $problem || $problem == 'cannot open '* || -z $(check_problem env) ]] || problem=
    fi
    echo "${problem%%$'\n'*}"
}

# The setpriv of BusyBox cannot change the user.
can_change_user() { [[ $(setpriv --help 2>&1) == *--reuid* ]]; }

# Prints why the running server could not start again with its present user, groups and mounts. systemd would use the same.
service_problem() (
    local pid ids mounts problem file=$config
    read -r pid 2>/dev/null <"$(setting dataDir)/version-2/zabra.lock" || return 0
    # Root may check a draft of zoo.cfg, which the service does not read.
    [ "$(tr '\0' '\n' 2>/dev/null <"/proc/$pid/cmdline" | tail -n 1)" -ef "$config" ] || return 0
    # The real user, the real group, and the further groups.
    # shellcheck disable=SC2207
    ids=($(sed -nE 's/^[UG]id:.([0-9]+).*/\1/p; s/^Groups:.//p' "/proc/$pid/status" 2>/dev/null))
    [ "${ids[0]:-0}" != 0 ] && can_change_user || return 0
    # The unit gives the server capabilities, so a test without them says nothing.
    ! grep -qs '^CapAmb:.*[1-9a-f]' "/proc/$pid/status" || return 0
    as_owner=(setpriv --reuid "${ids[0]}" --regid "${ids[1]}" --groups "$(IFS=, && echo "${ids[*]:1}")")
    # The user may reach the data only through the mounts of the service, as with systemd's DynamicUser.
    if mounts=$(readlink "/proc/$pid/ns/mnt") && [ "$mounts" != "$(readlink /proc/self/ns/mnt)" ]; then
        as_owner=(nsenter --target "$pid" --mount --wd "${as_owner[@]}")
        [[ $file == /* ]] || file=$PWD/$file
    fi
    # Root may check with a release that is not installed yet, or that the service cannot see.
    "${as_owner[@]}" test -e "$ZOOBINDIR/zabra" 2>/dev/null || return 0
    # A server in the foreground can do without a log file.
    unset ZOO_LOG_DIR
    problem=$(config=$file owner_problem)
    [ -z "$problem" ] || echo "The server runs as user $("${as_owner[@]}" id -un), who could not start it again: $problem"
)

# A server of root makes files that the owner of the data cannot write later. So that owner runs it, if the owner can.
change_user() {
    local owner data as_owner problem
    : "${verb:?}" "${zabra_unreadable?}" "${zabra_caller_home?}" "${zabra_caller_cache?}"
    [ -z "$zabra_unreadable" ] && can_change_user || return 0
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
    problem=$(
        prepare 2>/dev/null
        # Root may open ports that the owner may not.
        export ZABRA_CHECK_PORTS=yes
        problem=
        if [ "$verb" = start-foreground ]; then
            # A server in the foreground can do without a log file.
            unset ZOO_LOG_DIR
        else
            problem=$(start_problem)
        fi
        owner_problem "$problem"
    )
    if [ -n "$problem" ]; then
        echo "Running as root. User $owner owns $data, but cannot run this server: $problem" >&2
        return 0
    fi
    echo "Running as $owner, who owns $data" >&2
    if [ "$verb" = restart ]; then
        # The old server may be root's.
        (prepare 2>/dev/null && stop_for_restart) || exit
        verb=start
    fi
    ZABRA_ENV_READ=yes exec "${as_owner[@]}" "$ZOOBINDIR/zkServer.sh" "$verb" "$config"
}
