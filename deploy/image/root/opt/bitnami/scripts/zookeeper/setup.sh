#!/usr/bin/env bash
# Turns the variables of Bitnami's image into a zoo.cfg, unless there is one that somebody mounted, and into a JAAS
# file where clients or servers log in.
set -euo pipefail
self=$(readlink -f "${BASH_SOURCE[0]}")
. "${self%/*}/settings.sh"

# --- Who may connect -------------------------------------------------------------------------------

for name in ZOO_ENABLE_AUTH ZOO_ENABLE_QUORUM_AUTH ZOO_TLS_CLIENT_ENABLE ZOO_TLS_QUORUM_ENABLE; do
    value=${!name}
    is_yes "$value" || [[ ${value,,} =~ ^(no|false|0|off)?$ ]] ||
        die "$name is $value, which would leave this protection off. Set it to yes or no."
done
unset name value

if ! is_yes "$ZOO_ENABLE_AUTH"; then
    # Bitnami's later images have another name for it.
    allow=ALLOW_ANONYMOUS_LOGIN
    [ -n "${!allow}" ] || allow=ALLOW_EMPTY_PASSWORD
    allowed=${!allow}
    case ${allowed,,} in
        yes | true | 1) ;;
        '') say "Whoever reaches port $ZOO_PORT_NUMBER may read and change every znode without an ACL. ZOO_ENABLE_AUTH=yes changes that." ;;
        *)
            die "$allow is $allowed, and nobody can log in." \
                "Set ZOO_ENABLE_AUTH=yes with ZOO_SERVER_USERS and ZOO_SERVER_PASSWORDS, or $allow=yes."
            ;;
    esac
fi

# accounts USERS PASSWORDS: the variables of these names are two lists; their pairs, as a JAAS file has them.
accounts() {
    local users i
    words "${!1}" ',;'
    users=(${words[@]+"${words[@]}"})
    words "${!2}" ',;'
    [ ${#users[@]} -gt 0 ] || die "$1 is empty: nobody could log in."
    [ ${#users[@]} = ${#words[@]} ] || die "$1 has ${#users[@]} names, and $2 has ${#words[@]} passwords."
    quotable "$1" "$2"
    for i in "${!users[@]}"; do printf '\n    user_%s="%s"' "${users[i]}" "${words[i]}"; done
}

# quotable VARIABLE...: a quotation mark would end a value in the JAAS file, and the rest would be read as options.
quotable() {
    local name
    for name in "$@"; do
        case ${!name} in *\"*) die "$name cannot have a quotation mark." ;; esac
    done
}

# section NAME OPTIONS
section() {
    printf '%s {\n    org.apache.zookeeper.server.auth.DigestLoginModule required%s;\n};\n' "$1" "$2"
}

# account USER PASSWORD: the variables of these names are those that a client or server logs in with.
account() {
    [ -n "${!1}" ] && [ -n "${!2}" ] || die "$1 and $2 must both be set."
    quotable "$1" "$2"
    printf '\n    username="%s"\n    password="%s"' "${!1}" "${!2}"
}

jaas=
# log_in SECTION OPTIONS: one more section of the JAAS file.
log_in() { jaas+=$(section "$1" "$2")$'\n'; }

# Whether a variable or a flag has a key that decides about clients without a login.
says_who_must_log_in() {
    [[ -n ${ZOO_CFG_sessionRequireClientSASLAuth:-}${ZOO_CFG_enforce_auth_enabled:-} ]] ||
        [[ -n ${ZABRA_SET_SESSIONREQUIRECLIENTSASLAUTH:-}${ZABRA_SET_ENFORCE_AUTH_ENABLED:-} ]] ||
        [[ "$JVMFLAGS ${SERVER_JVMFLAGS:-}" =~ -Dzookeeper\.(sessionRequireClientSASLAuth|enforce\.auth\.enabled)= ]]
}

clients_log_in() {
    local list
    if is_yes "$ZOO_FIPS_MODE"; then
        die "ZOO_FIPS_MODE=yes forbids the passwords of ZOO_ENABLE_AUTH." "Set one of them to no."
    fi
    list=$(accounts ZOO_SERVER_USERS ZOO_SERVER_PASSWORDS)
    log_in Server "$list"
    if [ -n "$ZOO_CLIENT_USER$ZOO_CLIENT_PASSWORD" ]; then
        list=$(account ZOO_CLIENT_USER ZOO_CLIENT_PASSWORD)
        log_in Client "$list"
    fi
    key authProvider.1 org.apache.zookeeper.server.auth.SASLAuthenticationProvider
    says_who_must_log_in ||
        die "With ZOO_ENABLE_AUTH=yes, Bitnami's later images refuse clients without a login, and its earlier images admit them." \
            "Set ZOO_CFG_sessionRequireClientSASLAuth=true to refuse them, or set it to false to admit them."
}

servers_log_in() {
    local list
    list=$(accounts ZOO_QUORUM_SERVER_USERS ZOO_QUORUM_SERVER_PASSWORDS)
    log_in QuorumServer "$list"
    list=$(account ZOO_QUORUM_LEARNER_USER ZOO_QUORUM_LEARNER_PASSWORD)
    log_in QuorumLearner "$list"
    key quorum.auth.enableSasl true
    key quorum.auth.learnerRequireSasl true
    key quorum.auth.serverRequireSasl true
}

# --- zoo.cfg ---------------------------------------------------------------------------------------

# truth VALUE: as zoo.cfg has it.
truth() { is_yes "$1" && echo true || echo false; }

# given KEY VALUE: a key that is left out where there is no value.
given() { [ -z "$2" ] || key "$1" "$2"; }

members() {
    local member number=0
    words "$ZOO_SERVERS" ',;'
    # One server alone is no ensemble.
    [ ${#words[@]} -gt 1 ] || return 0
    for member in "${words[@]}"; do
        number=$((number + 1))
        [[ $member =~ ^([^=]+:[0-9]+:[0-9]+(:observer|:participant)?)(::([0-9]+))?$ ]] ||
            die "ZOO_SERVERS: $member is not of the form host:2888:3888 or host:2888:3888::1." \
                "For the form of the official image take the tag that stands for that image."
        key "server.${BASH_REMATCH[4]:-$number}" "${BASH_REMATCH[1]};$ZOO_PORT_NUMBER"
    done
}

# stores VARIABLES KEYS: the names of both begin so.
stores() {
    local kind name variable
    for kind in keyStore trustStore; do
        for name in file:location type:type password:password; do
            variable=$1_${kind}_${name%:*}
            variable=${variable^^}
            given "$2.$kind.${name#*:}" "${!variable}"
        done
    done
}

admin_server() {
    local enabled=$ZOO_ENABLE_ADMIN_SERVER
    if [ -z "$enabled" ]; then
        # The user has set up the admin server with ZooKeeper's own keys, and our defaults must not override them.
        [ -z "${ZOO_CFG_admin_enableServer:-}" ] || return 0
        # By default it runs, unless the user has given its port to another listener.
        local ports=" $ZOO_PORT_NUMBER $ZOO_TLS_PORT_NUMBER $ZOO_PROMETHEUS_METRICS_PORT_NUMBER ${ZOO_CFG_metricsProvider_httpPort:-} "
        [[ $ports == *" $ZOO_ADMIN_SERVER_PORT_NUMBER "* ]] || enabled=yes
        [[ "$JVMFLAGS ${SERVER_JVMFLAGS:-}" != *admin.enableServer=false* ]] || enabled=no
    fi
    key admin.enableServer "$(truth "$enabled")"
    is_yes "$enabled" || return 0
    key admin.serverAddress "$ZOO_ADMIN_SERVER_ADDRESS"
    key admin.serverPort "$ZOO_ADMIN_SERVER_PORT_NUMBER"
    [ "${ZOO_CFG_admin_serverAddress:-$ZOO_ADMIN_SERVER_ADDRESS}" != 127.0.0.1 ] ||
        say "The admin server listens only on 127.0.0.1. ZOO_ADMIN_SERVER_ADDRESS=0.0.0.0 opens it to other machines."
}

settings_of_zoo_cfg() {
    key dataDir "$data"
    given dataLogDir "$ZOO_DATA_LOG_DIR"
    key clientPort "$ZOO_PORT_NUMBER"
    key tickTime "$ZOO_TICK_TIME"
    key initLimit "$ZOO_INIT_LIMIT"
    key syncLimit "$ZOO_SYNC_LIMIT"
    key maxCnxns "$ZOO_MAX_CNXNS"
    key maxClientCnxns "$ZOO_MAX_CLIENT_CNXNS"
    key maxSessionTimeout "$ZOO_MAX_SESSION_TIMEOUT"
    key preAllocSize "$ZOO_PRE_ALLOC_SIZE"
    key snapCount "$ZOO_SNAPCOUNT"
    purge_interval "$ZOO_AUTOPURGE_INTERVAL"
    key autopurge.snapRetainCount "$ZOO_AUTOPURGE_RETAIN_COUNT"
    key 4lw.commands.whitelist "$ZOO_4LW_COMMANDS_WHITELIST"
    key reconfigEnabled "$(truth "$ZOO_RECONFIG_ENABLED")"
    key quorumListenOnAllIPs "$(truth "$ZOO_LISTEN_ALLIPS_ENABLED")"
    # A pod's name may have no address yet.
    key electionPortBindRetry 0
    given peerType "$ZOO_PEER_TYPE"
    [ -z "$ZOO_FIPS_MODE" ] || key fips-mode "$(truth "$ZOO_FIPS_MODE")"
    admin_server
    if is_yes "$ZOO_ENABLE_PROMETHEUS_METRICS"; then
        key metricsProvider.className org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
        key metricsProvider.httpPort "$ZOO_PROMETHEUS_METRICS_PORT_NUMBER"
    fi
    if is_yes "$ZOO_TLS_CLIENT_ENABLE"; then
        key secureClientPort "$ZOO_TLS_PORT_NUMBER"
        key ssl.clientAuth "$ZOO_TLS_CLIENT_AUTH"
        stores ZOO_TLS_CLIENT ssl
        say "Port $ZOO_PORT_NUMBER stays open for clients without TLS. Bitnami's later images close it. To close it here, mount a zoo.cfg."
    fi
    if is_yes "$ZOO_TLS_QUORUM_ENABLE"; then
        key sslQuorum true
        key ssl.quorum.clientAuth "$ZOO_TLS_QUORUM_CLIENT_AUTH"
        stores ZOO_TLS_QUORUM ssl.quorum
    fi
    members
}

# ZOO_CFG_a_b=value is a.b=value, and wins.
others() {
    local name key
    for name in "${!ZOO_CFG_@}"; do
        key=${name#ZOO_CFG_}
        key "${key//_/.}" "${!name}"
    done
}

# Tells the server and zkCli.sh of the JAAS file, in an environment file that is not the user's own.
name_jaas_file() {
    local name file lines
    lines=$(for name in SERVER_JVMFLAGS CLIENT_JVMFLAGS; do
        echo "$name=\"\${$name:-} -Djava.security.auth.login.config=$conf/zoo_jaas.conf\""
    done)
    for file in "$conf"/{zookeeper-env.sh,java.env,environment}; do
        [[ ! -e $file || $(<"$file") == "$lines" ]] || continue
        echo "$lines" >"$file"
        return
    done
    die "The image needs one of zookeeper-env.sh, java.env and environment in $conf for the logins. Remove one of yours."
}

known=("${names[@]#ZOO_}")
name_unused ZOO_ "${known[@]}" "${known[@]/%/_FILE}" 'CFG_*' {BASE,BIN,CONF,DATA,LOG,VOLUME}_DIR {CONF,LOG}_FILE DAEMON_{USER,GROUP} \
    DATADIR_AUTOCREATE_DISABLE

# There may be passwords in these files.
umask 077
if [ -f "$conf/zoo.cfg" ] && ! grep -qxF "$MADE" "$conf/zoo.cfg"; then
    say "$conf/zoo.cfg is your own, and decides who may connect and how. Of the variables ZOO_…" \
        "only ZOO_SERVER_ID, ZOO_HEAP_SIZE and ZOO_LOG_LEVEL have an effect."
else
    settings_of_zoo_cfg
    ! is_yes "$ZOO_ENABLE_AUTH" || clients_log_in
    ! is_yes "$ZOO_ENABLE_QUORUM_AUTH" || servers_log_in
    if [ -n "$jaas" ]; then
        mkdir -p "$conf"
        printf %s "$jaas" >"$conf/zoo_jaas.conf"
        name_jaas_file
    fi
    others
    write_config "$conf/zoo.cfg" "$MADE"
    ! is_yes "$BITNAMI_DEBUG" || grep -viE 'pass(word|wd|phrase)|secret|superdigest|credential' "$conf/zoo.cfg" >&2
fi

# --- The data directory ----------------------------------------------------------------------------

umask 027
# protect.sh gives a new database to the users: once, by one server.
if is_yes "$ZOO_ENABLE_AUTH" && [ "$ZOO_SERVER_ID" = 1 ] && [ ! -e "$data/myid" ] && [ ! -e "$data/version-2" ]; then
    mkdir -p "$data"
    : >"$data/acl"
fi
write_myid "$data" "$ZOO_SERVER_ID"
