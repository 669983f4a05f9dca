# What the builds of images and of packages have in common. Bash reads it from the top of the checkout:
# . deploy/parts.sh

readonly JAVA_MIN=25

# What the server and the commands need of Java: what jdeps finds, and what is looked up by name, such as naming by
# logback, XML for its configuration, and DNS by Kerberos to find a KDC.
readonly JAVA_MODULES=java.base,java.logging,java.management,java.naming,java.security.jgss,java.security.sasl,java.xml,jdk.management,jdk.naming.dns,jdk.security.auth,jdk.security.jgss,jdk.unsupported

# What users' flags and jars need. Agents: java.desktop (java.beans), java.instrument, java.net.http, jdk.httpserver,
# jdk.jdwp.agent, jdk.net, jdk.zipfs. Log encoders: java.sql, jdk.charsets. The others are for remote JMX, the flight
# recorder and PKCS #11 key stores.
readonly USER_MODULES=java.desktop,java.instrument,java.net.http,java.sql,jdk.charsets,jdk.crypto.cryptoki,jdk.httpserver,jdk.jdwp.agent,jdk.jfr,jdk.management.agent,jdk.management.jfr,jdk.naming.rmi,jdk.net,jdk.zipfs

# need_programs NAME...: ends the script if one of them is not on the PATH.
need_programs() {
    local program
    for program in "$@"; do
        command -v "$program" >/dev/null || {
            echo "$0: $program is missing. docs/internals/releasing.md says how to install it." >&2
            exit 1
        }
    done
}

# java_places: prints the directories where JDKs are looked for, as the build does it (CONTRIBUTING.md).
java_places() {
    local name
    printf '%s\n' "${ZABRA_JAVA_HOME:-}"
    for name in "${!JAVA@}"; do
        [[ ! $name =~ ^JAVA[0-9A-Z_]*_HOME(_[0-9A-Z_]+)?$ ]] || printf '%s\n' "${!name}"
    done
    printf '%s\n' /usr/lib/jvm/* /usr/java/* /opt/java/* "${HOME:-}"/.jdks/* "${HOME:-}"/.sdkman/candidates/java/* \
        /Library/Java/JavaVirtualMachines/*/Contents/Home /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home
}

# java_major JDK: the 25 of 25.0.3; 0 where it says none.
java_major() {
    local major
    major=$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$1/release" 2>/dev/null)
    printf '%s\n' "${major:-0}"
}

# find_jdk_between OLDEST NEWEST: prints the home of a JDK of these versions.
find_jdk_between() {
    local home
    while IFS= read -r home; do
        if [[ -x $home/bin/javac && -x $home/bin/jlink && $(java_major "$home") -ge $1 && $(java_major "$home") -le $2 ]]; then
            printf '%s\n' "$home"
            return 0
        fi
    done < <(java_places)
    return 1
}

# find_jdk: prints the home of a JDK that can build Zabra.
find_jdk() { find_jdk_between "$JAVA_MIN" 999; }

# is_jdk_for PROCESSOR JDK: whether it is one for Linux on x86_64 or arm64, and new enough.
is_jdk_for() {
    [[ $(java_major "$2") -ge $JAVA_MIN ]] && grep -qx 'OS_NAME="Linux"' "$2/release" &&
        grep -qx "OS_ARCH=\"${1/arm64/aarch64}\"" "$2/release"
}

# find_jmods PROCESSOR: prints the home of such a JDK that runtimes can be made of on any machine; nothing where there is
# none.
find_jmods() {
    local home
    while IFS= read -r home; do
        if [ -d "$home/jmods" ] && is_jdk_for "$1" "$home"; then
            printf '%s\n' "$home"
            return 0
        fi
    done < <(java_places)
}

# zabra_version: the version in pom.xml. It loses its -SNAPSHOT where this commit has the tag of the release, v0.10.0 for
# 0.10.0-SNAPSHOT, and nothing was changed since.
zabra_version() {
    local version tag
    version=$(sed -n 's/.*<revision>\(.*\)<\/revision>.*/\1/p' pom.xml)
    tag=v${version%-SNAPSHOT}
    if git tag --points-at HEAD 2>/dev/null | grep -qxF "$tag" && git diff --quiet HEAD; then
        version=${version%-SNAPSHOT}
    fi
    printf '%s\n' "$version"
}

# build_jars VERSION: the server's jars into zabra-cli/target/dist/lib, and their list of parts into
# zabra-cli/target/bom.json.
build_jars() {
    # Jars of other versions would be taken along.
    rm -rf zabra-cli/target/dist/lib
    # Jars have the modes of the files, which the umask of whoever cloned and built has made.
    find zabra-*/pom.xml zabra-*/src/main zabra-*/target/{classes,maven-archiver} -exec chmod u=rwX,go=rX {} + 2>/dev/null || true
    (
        umask 022
        bin/maven -B -ntp -q -Dstyle.color=never -Pimage -pl zabra-cli -am -Dmaven.test.skip=true -Dmaven.jar.forceCreation=true \
            "-Drevision=$1" package
    )
}

# java_runtime JDK MODULES DIRECTORY [OPTION...]: a Java runtime with these modules only; more options for jlink.
java_runtime() {
    local jdk=$1 modules=$2 directory=$3
    shift 3
    # Debian's JDKs bring hundreds of megabytes for debuggers of the JVM itself.
    "$jdk/bin/jlink" -J-XX:TieredStopAtLevel=1 --add-modules "$modules" --output "$directory" --vm server \
        --strip-java-debug-attributes --no-header-files --no-man-pages --exclude-files '**.debuginfo' "$@" || return
    if grep -qE '^JAVA_VERSION="25(\.0\.[0-2])?"' "$directory/release"; then
        echo "Use JDK 25.0.3 or newer. The G1 of this one can damage compressed snapshots (JDK-8377811)." >&2
        return 1
    fi
    # The native parts of java.desktop are for windows, fonts and sound, and need libraries that a server lacks.
    rm -f "$directory"/lib/lib{awt*,fontmanager,freetype,javajpeg,jawt,jsound,lcms,mlib_image,splashscreen}.so
    [ ! -f "$jdk/NOTICE" ] || cp "$jdk/NOTICE" "$directory/legal/"
    # Debian's JDKs keep their licence outside the modules.
    [ -s "$directory/legal/java.base/LICENSE" ] ||
        cat "$jdk/docs/copyright" /usr/share/common-licenses/GPL-2 >"$directory/legal/java.base/LICENSE"
}

# take_natives JDK JAR PLATFORM NATIVES JARS: copies the native libraries for a platform, a part of their paths, out of a
# jar into the directory NATIVES, and the jar without any native library into the directory JARS. So nothing need be
# unpacked at each start.
take_natives() {
    local jdk=$1 jar=$2 platform=$3 natives=$4 jars=$5 tree
    tree=$(mktemp -d)
    (cd "$tree" && "$jdk/bin/jar" -xf "$jar")
    find "$tree" -name '*.so' -path "*/$platform/*" -exec cp {} "$natives/" \;
    find "$tree" \( -name '*.so' -o -name '*.dll' -o -name '*.dylib' -o -name '*.a' -o -name '*.jnilib' \) -delete
    (cd "$tree" && find . -type f ! -path ./META-INF/MANIFEST.MF ! -path ./.entries | LC_ALL=C sort | sed 's#^\./##' >.entries &&
        "$jdk/bin/jar" --create --file "$jars/${jar##*/}" --date=1980-01-01T00:00:02Z --no-manifest @.entries)
    rm -rf "$tree"
}
