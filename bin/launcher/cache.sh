# shellcheck shell=bash
# Chooses the cache with which a server or a command starts sooner: cache_flags. See decision 0205.
: "${home:?}" "${java_home:?}" "${lib:?}" "${theirs?}" "${words:-}"

# Sets `name` to a checksum of the jars and of Java. Java's path and times do not count: an image has others than its
# training. Programs such as cksum make a system call that a filter may punish.
checksum() {
    local LC_ALL=C text word sum=0
    text=$(
        printf '%s\n' "$(<"$java_home/release")"
        stat -L -c %s "$java_home/lib/modules" 2>/dev/null || stat -L -f %z "$java_home/lib/modules" 2>/dev/null
        cd "$lib" && { stat -L -c '%n %s %Y' -- *.jar 2>/dev/null || stat -L -f '%N %z %m' -- *.jar 2>/dev/null; }
    ) || true
    local IFS=$' \n"=.,:+-/()'
    words "$text"
    # Before Bash 4.4, a hyphen in IFS would end the ranges of the pattern below.
    IFS=$' \t\n'
    for word in "${words[@]}"; do
        # Bash reads letters as digits in the base 64.
        [[ $word == *[!0-9A-Za-z_]* ]] ||
            sum=$((((sum * 1000003 + 64#0${word:0:8}) % 4294967291 * 1000003 + 64#0${word:8:8}) % 4294967291))
    done
    name=zabra-$sum-${#text}
}

# find_kind FLAGS: sets `kind` to the kind of cache that a JVM with these flags takes, `layout` to the part of the name that
# describes its objects, and `own` to a flag that chooses another archive.
find_kind() {
    local flag heap=()
    kind=aot layout='' own=''
    flag_words "$1"
    for flag in ${words[@]+"${words[@]}"}; do
        # Only the name counts, because a value may be any path.
        case ${flag%%=*} in
            -XX:*AOT* | -XX:*Archive* | -XX:*ClassList* | -Xshare*) own=$flag ;;
            # These two agents change no class.
            -javaagent:*) flag=${flag#*:} && grep -qsF -e prometheus/jmx/JavaAgent.class -e jolokia/jvmagent/JvmAgent.class -- "${flag%%=*}" || kind=jsa ;;
            --add-* | --module* | -agent* | -Xrun* | -XX:StartFlight*) kind=jsa ;;
            # The collectors that the launcher chooses lay out objects alike.
            -XX:+UseSerialGC | -XX:+UseG1GC) ;;
            -Xm[sx]* | -XX:*RAM* | -XX:*HeapSize | -XX:[+-]Un* | -XX:[+-]Use* | -XX:*CompactS* | -XX:ObjectAl*) heap+=("$flag") ;;
        esac
    done
    # Without such flags, the JVM keeps its heap small enough for the usual layout.
    [ ${#heap[@]} != 0 ] || return 0
    # The JVM prints how it would lay out objects, and then stops at the tiny stack, before it has a heap.
    words "$(JDK_JAVA_OPTIONS='' JAVA_TOOL_OPTIONS='' _JAVA_OPTIONS='' "$java_home/bin/java" \
        -XX:+PrintCommandLineFlags "${heap[@]}" -Xss1 2>&1 || true) end"
    [[ ${words[*]} == *+UseCompressedOops* ]] || layout="_-UseCompressedOops"
    for flag in "${words[@]}"; do
        case $flag in -XX:+UseZGC) kind=jsa ;; -XX:?UseCompactO* | -XX:-CompactS* | -XX:ObjectAl*) layout+=_${flag#-XX:} ;; esac
    done
}

# find_cache COMMAND ENDING: sets `cache` to the cache for these jars and this Java whose name has this ending, and `modules` to a
# flag that the cache needs.
find_cache() {
    local name release
    checksum
    name+=$2
    cache=$lib/$name private=/var/cache/zabra modules=--add-modules=java.instrument,jdk.management.agent
    release=$(<"$java_home/release")
    [[ $release == *java.instrument* && $release == *jdk.management.agent* ]] || modules=
    # A cache is code, so no other user may be able to change it, or a link that leads to it.
    [ -O "$private" ] || private=${XDG_CACHE_HOME:-${HOME:-/}/.cache}/zabra
    [[ $1 == aot || ! -f $private/$name ]] ||
        cache=$(cd -P "$private" &>/dev/null && [[ -O . && -O $name && $(ls -ld .) == d????-??-* ]] && echo "$PWD/$name" || echo "$cache")
}

# Without the verification, a damaged cache crashes the JVM at each start.
use_cache() {
    flags+=("-XX:SharedArchiveFile=$cache" ${modules:+"$modules"} -XX:+VerifySharedSpaces "-Xlog:aot*=off" "-Xlog:cds*=off")
    [ "$1" = server ] || flags+=("-Xlog:aot*=off,cds*=off:stderr")
}

# command_cache_flags COMMAND: a command takes its cache if that fits, and never makes one.
command_cache_flags() {
    local cache private modules kind layout own
    find_kind "${flags[*]} ${theirs[*]}"
    [[ $kind$layout$own == aot ]] || return 0
    case $1 in
        get | set | ls | create | delete | shell | ask | lock | watch | version) find_cache "$1" _znodes.aot ;;
        *) find_cache "$1" _commands.aot ;;
    esac
    [[ -f $cache && -r $cache ]] || return 0
    use_cache "$1"
    flags+=("-Dzabra.aot.commands=$cache")
}

# cache_flags COMMAND: a server checks whether its JVM has taken the cache, and makes a missing one: see BackgroundTraining.
cache_flags() {
    local cache private modules kind layout own
    find_kind "${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${flags[*]} ${JVMFLAGS:-} ${SERVER_JVMFLAGS:-} ${_JAVA_OPTIONS:-}"
    find_cache "$1" "$layout.$kind"
    if [[ -n $own && $1 != aot ]]; then
        [ "$1" = dev ] || flags+=("-Dzabra.aot.declined=$own")
        return 0
    fi
    [ "$1" = dev ] || flags+=("-Dzabra.launcher=$home/bin/zabra" "-Dzabra.aot=$cache" "-Dzabra.aot.flag=$modules" "-Dzabra.aot.private=$private")
    if [ "$1" = aot ]; then
        drop_server_flags
    elif [[ -f $cache && -r $cache ]]; then
        use_cache "$1"
    else
        flags+=(-Dzabra.aot.missing=true)
    fi
}
