# What the entry points have in common. Each turns the variables or options of another image into a zoo.cfg;
# docs/images.md tells which. Sourced.
#
# The caller sets `root`: the directory that holds these files, empty in the image.
# shellcheck shell=bash

# The image's own programs come first, whatever PATH says.
PATH=$root/app/bin:$root/jre/bin:$PATH

# The first line of a zoo.cfg that is made at each start; a file without it is the user's own.
readonly MADE='# Made by the image at each start. Mount a zoo.cfg of your own, and it is taken instead.'

say() { printf 'image: %s\n' "$*" >&2; }

# die WHAT [WHAT TO DO]
die() {
    local line
    for line in "$@"; do say "$line"; done
    exit 1
}

is_yes() {
    case ${1,,} in yes | true | 1) return 0 ;; *) return 1 ;; esac
}

# words TEXT [SEPARATORS]: its words into the array `words`, also where they stand on several lines.
words() {
    local text=$1
    [ -z "${2:-}" ] || text=${text//[$2]/ }
    set -f
    # shellcheck disable=SC2206
    words=($text)
    set +f
}

# name_unused PREFIX PATTERN...: logs the variables with that prefix whose rest matches none of the patterns.
name_unused() {
    local name names known unused=
    eval "names=\${!$1*}"
    for name in $names; do
        [[ $(declare -p "$name") == "declare -x"* ]] || continue
        # Kubernetes sets such variables for each service.
        [[ ! $name =~ _SERVICE_(HOST|PORT)|_PORT_[0-9]+_ && ${!name:-} != tcp://* ]] || continue
        for known in "${@:2}"; do
            # shellcheck disable=SC2053
            [[ ${name#"$1"} != $known ]] || continue 2
        done
        unused+=" $name"
    done
    [ -z "$unused" ] || say "This entry point does not use these variables:$unused"
}

keys=()

# key NAME VALUE: one more line of zoo.cfg. That file drops a single backslash, so this doubles it.
# The escapes \\, \:, \= and \uXXXX keep their meaning: people write them for other images.
key() {
    case ${2%$'\r'} in *[$'\n\r']*) die "The value of $1 has more than one line." ;; esac
    local rest=$2 value='' next='^([^\]*)\\([\:=]|u[0-9a-fA-F]{4})?(.*)$'
    while [[ $rest =~ $next ]]; do
        value+=${BASH_REMATCH[1]}\\${BASH_REMATCH[2]:-\\}
        rest=${BASH_REMATCH[3]}
    done
    keys+=("$1=$value$rest")
}

# purge_interval HOURS: no line for an empty value, because 0 would keep the server from making room on a full disk.
purge_interval() {
    [ -z "$1" ] || key autopurge.purgeInterval "$1"
}

# write_config FILE [FIRST LINE]: all keys so far, in one step.
write_config() {
    mkdir -p "${1%/*}"
    printf '%s\n' ${2:+"$2"} "${keys[@]}" >"$1.new"
    mv "$1.new" "$1"
}

# write_myid DIRECTORY NUMBER: a directory that has a number keeps it. A full disk leaves an empty file.
write_myid() {
    mkdir -p "$1"
    [ -s "$1/myid" ] || echo "$2" >"$1/myid"
}

# log_level LEVEL: by the names that log4j has.
log_level() {
    local level=${1^^}
    case $level in
        FATAL) level=ERROR ;;
        ALL | TRACE | DEBUG | INFO | WARN | ERROR | OFF) ;;
        *) die "The log level $1 is none of ALL, TRACE, DEBUG, INFO, WARN, ERROR, FATAL and OFF." ;;
    esac
    export SERVER_JVMFLAGS="-Dzabra.log.level=$level ${SERVER_JVMFLAGS:-}"
}

# log_to_console DIRECTORY: removes ZOO_LOG_DIR, with which a server would also log into files. The variable stays if an
# environment file in that directory reads it.
log_to_console() {
    export ZABRA_DEFAULT_LOG_DIR=${ZOO_LOG_DIR:-}
    grep -qsE '[$][{]?ZOO_LOG_DIR' "$1"/{zookeeper-env.sh,java.env} || unset ZOO_LOG_DIR
}

# as_before CONFIGURATION DIRECTORY: what started with ZooKeeper starts.
as_before() {
    export ZOOCFGDIR=$1
    # A key that ZooKeeper ignores is a warning.
    export ZABRA_SET_CONFIG_STRICT=${ZABRA_SET_CONFIG_STRICT:-false}
    # Flags for an older Java do not end the start, even if they come from a file of flags.
    export JVMFLAGS="-XX:+IgnoreUnrecognizedVMOptions ${JVMFLAGS:-}"
}

# Probes and published ports reach the admin server from outside. A line in zoo.cfg or the user's own flag wins.
open_admin_port() { export ZABRA_DEFAULT_ADMIN_ADDRESS=0.0.0.0; }

# give USER DIRECTORY...: what is in them belongs to that user from now on.
give() {
    local user=$1 directory
    shift
    for directory in "$@"; do
        mkdir -p "$directory"
        find "$directory" ! -user "$user" -exec chown -h "$user" {} + ||
            say "Not all of $directory could be given to user $user."
    done
}

# name_unwritable DIRECTORY...: says what to do if this user cannot write the data in one of them.
name_unwritable() {
    local directory
    for directory in "${@/%//version-2}"; do
        while [ ! -e "$directory" ]; do directory=$(dirname "$directory"); done
        [ ! -w "$directory" ] || continue
        say "User $(id -u) cannot write $directory, which belongs to user $(stat -L -c %u "$directory")." \
            "Run the container as that user (user: or runAsUser:), or change the owner of the volume."
        return
    done
}

# ask PORT WORD SECONDS [HOST]: what a server answers to a four-letter word.
ask() {
    # shellcheck disable=SC2016
    timeout "$3" bash -c 'exec 3<>"/dev/tcp/$2/$0" && printf %s "$1" >&3 && cat <&3' "$1" "$2" "${4:-localhost}" 2>/dev/null
}
