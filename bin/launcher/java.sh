# shellcheck shell=bash
# Finds Java: find_java sets `java_home`.
: "${home:?}"

readonly JAVA_MIN=25

# The major version of a JDK, from its release file: starting a JVM per candidate would take seconds.
java_major() {
    local line version
    [ -x "$1/bin/java" ] && [ -r "$1/release" ] || return 1
    while IFS= read -r line; do
        case $line in
            JAVA_VERSION=*)
                version=${line#JAVA_VERSION=}
                version=${version//\"/}
                version=${version%%[.+-]*}
                echo "$version"
                return 0
                ;;
        esac
    done <"$1/release"
    return 1
}

find_java() {
    local candidate major on_path seen=""
    on_path=$(command -v java || true)
    if [ -n "$on_path" ]; then
        on_path=$(readlink -f "$on_path" 2>/dev/null || echo "$on_path")
        on_path=${on_path%/bin/java}
    fi
    for candidate in "${ZABRA_JAVA_HOME:-}" "$home/jre" "${JAVA_HOME:-}" "$on_path" \
        /usr/lib/jvm/* /usr/java/* /opt/java/* /opt/jdk* "${HOME:-}"/.sdkman/candidates/java/* \
        "${HOME:-}"/.jdks/* /Library/Java/JavaVirtualMachines/*/Contents/Home \
        /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home; do
        [ -n "$candidate" ] || continue
        major=$(java_major "$candidate") || continue
        case $major in '' | *[!0-9]*) continue ;; esac
        if [ "$major" -ge "$JAVA_MIN" ]; then
            # shellcheck disable=SC2034
            java_home=$candidate
            return 0
        fi
        seen="$seen $candidate (Java $major)"
    done
    die "no Java $JAVA_MIN or newer found." \
        "Looked at ZABRA_JAVA_HOME (${ZABRA_JAVA_HOME:-unset}), JAVA_HOME (${JAVA_HOME:-unset}), java on" \
        "the PATH, /usr/lib/jvm, /usr/java, /opt/java, ~/.sdkman, ~/.jdks, /Library/Java." \
        "Too old:${seen:- none}." \
        "Install a JDK $JAVA_MIN (https://adoptium.net), or set ZABRA_JAVA_HOME to one."
}
