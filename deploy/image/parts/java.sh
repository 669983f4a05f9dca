# What both images have of Java: a small runtime, and the jars. Sourced by deploy/image/build.
# shellcheck shell=bash

# unused_classes: prints what the lean image leaves out of Java: the engines for XSLT and XPath, the code of keytool,
# and the translations of Java's messages.
# That image runs only Zabra, which needs java.xml just to parse logback.xml and the answers of S3.
# The parser loads a class of xsltc/trax. One file of each package stays, because jlink refuses a module that lacks a package.
unused_classes() {
    local all=$work/resources
    "$jdk/bin/jimage" list "$jdk/lib/modules" | awk '/^Module:/ { module = $2 } /^ / { print "/" module "/" $1 }' >"$all"
    grep -E '^/java.(base|xml)/.*_(ca|cs|de|es|fr|it|ja|ko|pt_BR|sk|sv|zh_CN|zh_HK|zh_TW)\.(class|properties)$' "$all"
    grep -E -e '^/java.xml/com/sun/org/apache/(xalan|bcel|xpath|xml/internal/(dtm|serializer))/.*\.class$' \
        -e '^/java.base/sun/security/tools/keytool/.*\.class$' "$all" | grep -v /xsltc/trax/ | sort |
        awk '{ package = $0; sub("[^/]*$", "", package) } seen[package]++'
}

# small_runtime DIRECTORY MODULES EXCLUDED PROGRAM...: with only these programs, and without the classes in the file EXCLUDED.
small_runtime() {
    local runtime=$1 modules=$2 excluded=$3 program
    shift 3
    # Our caches take the place of Java's own. Each other program would print that they do not fit.
    java_runtime "$jdk" "$modules" "$runtime" --compress zip-9 '--add-options=-Xlog:aot*=off -Xlog:cds*=off' ${excluded:+"--exclude-resources=@$excluded"} \
        >"$work/jlink.log" 2>&1 ||
        die "jlink failed" "$(tail -3 "$work/jlink.log")"
    mkdir "$runtime/programs"
    for program in "$@"; do mv "$runtime/bin/$program" "$runtime/programs/"; done
    rm -rf "${runtime:?}/bin"
    mv "$runtime/programs" "$runtime/bin"
    # The AOT cache replaces these archives of classes.
    rm -f "$runtime"/lib/server/*.jsa "$runtime/lib/classlist"
    # Only compilers on another JDK read it.
    rm -f "$runtime/lib/jrt-fs.jar"
    if command -v strip >/dev/null; then
        find "$runtime/lib" -name '*.so' -exec strip --strip-unneeded {} +
    else
        echo "image: no strip here (binutils), so the image is larger than it need be" >&2
    fi
}

# sort_jars LIB OTHERS OURS: libraries by others change rarely, so they have a layer of their own.
sort_jars() {
    local jar name
    # Nothing need be unpacked at each start, on a root file system that cannot be written.
    native() { take_natives "$jdk" "$jar" "$1" "$2/native" "$2/lib"; }
    mkdir -p "$2/lib" "$2/native" "$3/lib"
    cp -r "$1/s3" "$1/certificates" "$2/lib/"
    for jar in "$1"/*.jar; do
        name=${jar##*/}
        # The lean image does without BoringSSL (decision 0029).
        [[ -n $drop_in || $name != netty-tcnative-* ]] || continue
        case $name in
            zabra-*) cp "$jar" "$3/lib/" ;;
            *-"$netty".jar) native META-INF/native "$2" ;;
            *-linux-*) ;;
            snappy-java-*) native "$snappy" "$2" ;;
            *) cp "$jar" "$2/lib/" ;;
        esac
    done
}

# as_trained FILE: adds the class path, and the modules with which bin/zabra has trained the caches.
as_trained() {
    # An AOT cache needs the order of its training, which bin/zabra has sorted. The wildcard finds jars that users add.
    {
        find "$others/app/lib" "$app/app/lib" -maxdepth 1 -name '*.jar' -printf '/app/lib/%f\n' | sort
        echo '/app/lib/*'
    } | paste -sd: >>"$1"
    # Only the runtime of the drop-in image has these modules.
    [[ -z $drop_in ]] || sed -i '1i --add-modules=java.instrument,jdk.management.agent' "$1"
}

# java_arguments FILE: how the server is started. The reasons of the flags that are not said here are in bin/launcher.
java_arguments() {
    cat >"$1" <<'ARGS'
# The rest is for compiled code, stacks, network buffers, and the page cache.
-XX:MaxRAMPercentage=60
-XX:MaxNewSize=128m
-XX:MaxTenuringThreshold=1
-XX:FreqInlineSize=150
-XX:InlineSmallCode=1000
-XX:TrimNativeHeapInterval=15000
-XX:+ExitOnOutOfMemoryError
# There is no tool in the image that would read them, and a slow disk under /tmp would stop the JVM.
-XX:-UsePerfData
-Djava.library.path=/app/native
-Dorg.xerial.snappy.lib.path=/app/native
--enable-native-access=ALL-UNNAMED
--sun-misc-unsafe-memory-access=allow
# The JVM chooses a cache in /jre/lib/server by its flags. With this property, a server says if none has fitted.
-Dzabra.aot=/jre/lib/server
# Without the verification, a damaged cache crashes the JVM at each start.
-XX:+VerifySharedSpaces
-cp
ARGS
    as_trained "$1"
    # G1 in small containers, too, as in bin/zabra; but a collector that is named behind this file wins, where
    # two names would end the JVM. From JDK 27 on G1 is the choice of every JVM, and the flag has no effect.
    [ "$major" -ge 27 ] || sed -i '1i -XX:+AlwaysActAsServerClassMachine' "$1"
}

# command_arguments FILE: how people run commands beside it: "java @/zabra get /hello", in what little memory the server leaves.
command_arguments() {
    cat >"$1" <<'ARGS'
-Xmx64m
-XX:SharedArchiveFile=/app/commands.aot
-Dzabra.aot.commands=/app/commands.aot
-XX:+VerifySharedSpaces
-XX:+UseSerialGC
-XX:TieredStopAtLevel=1
-XX:CompileThresholdScaling=10
-XX:-UsePerfData
-Djava.library.path=/app/native
-Dorg.xerial.snappy.lib.path=/app/native
--enable-native-access=ALL-UNNAMED
--sun-misc-unsafe-memory-access=allow
-cp
ARGS
    as_trained "$1"
    echo zabra.cli.Main >>"$1"
}

# aot_layer DIRECTORY: trains the image's own runtime and jars, and puts the caches into the directory.
aot_layer() {
    local home=$work/training name flag flags=(-XX:+UseG1GC -XX:+UseZGC)
    # Only the drop-in image can run agents.
    [[ -z $drop_in ]] || flags+=(--add-modules=java.instrument)
    mkdir -p "$home/bin" "$1/app/lib" "$1/jre/lib/server"
    cp -R bin/zabra bin/launcher "$home/bin/"
    cp -r "$others/app/lib" "$others/app/native" "$home/"
    cp "$app"/app/lib/*.jar "$home/lib/"
    # The name of the cache depends on the times of the jars, and a layer has none.
    touch --date=@0 "$home"/lib/*.jar
    # A container has no room for a training. So the image has a cache for each kind of flags: see decision 0205.
    for flag in "${flags[@]}"; do
        env -i PATH="$PATH" TMPDIR="$work" ZABRA_JAVA_HOME="$java/jre" ZK_SERVER_HEAP=512 SERVER_JVMFLAGS="$flag" "$home/bin/zabra" aot >"$work/aot.log" 2>&1 ||
            die "the training for the AOT cache failed:" "$(tail -5 "$work/aot.log")" "--no-aot builds an image without it."
    done
    name=$(basename "$home"/lib/zabra-*[0-9].aot .aot)
    # Only bin/zabra chooses the larger cache for commands, and the lean image has no shell.
    [[ -n $drop_in ]] || rm "$home/lib/${name}_commands.aot"
    mv "$home/lib/$name"* "$1/app/lib/"
    ln -s "lib/$name.aot" "$1/app/zabra.aot"
    ln -s "lib/${name}_znodes.aot" "$1/app/commands.aot"
    [[ -z $drop_in ]] || ln -s "lib/$name.jsa" "$1/app/zabra.jsa"
    # The class archive for ZGC also fits a heap of more than 32 GB.
    ln -s "${name}_-UseCompressedOops.jsa" "$1/app/lib/${name}_-UseCompressedOops.aot"
    ln -s "/app/lib/$name.aot" "$1/jre/lib/server/classes.jsa"
    ln -s "/app/lib/${name}_-UseCompressedOops.jsa" "$1/jre/lib/server/classes_nocoops.jsa"
    readable "$1"
}
