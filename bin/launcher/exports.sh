# shellcheck shell=bash
# A Bash of its own runs this file for a check: exports.sh LINE CONFIG KIND-OF-CHECK. It prints the errors of the environment
# files, the line, and the commands that export the server's variables. What the files print goes to descriptor 3.
zabra_line=$1 zabra_config=$2 zabra_checking=$3
set --
# shellcheck source=bin/launcher/shell.sh
. "$ZOOBINDIR/launcher/shell.sh"
# shellcheck source=/dev/null
. "$ZOOBINDIR/zkEnv.sh" 2>&1 >&3
# shellcheck source=bin/launcher/shell.sh
. "$ZOOBINDIR/launcher/shell.sh"

# Sets `zabra_failure` to the reason why the running server could not start again. A server with a pid file needs the
# files of zkServer.sh. Any other server is a service, which needs only its user.
try_start() {
    # shellcheck source=bin/launcher/start.sh
    . "$ZOOBINDIR/launcher/start.sh" || {
        zabra_failure="zkServer.sh cannot read $ZOOBINDIR/launcher/start.sh. Install Zabra again."
        return
    }
    complete_flags
    if [ "$zabra_checking" != installation ]; then
        return
    elif running >/dev/null; then
        zabra_failure=$(start_problem)
    elif [ "$(id -u)" = 0 ]; then
        # shellcheck source=bin/launcher/user.sh
        zabra_failure=$(. "$ZOOBINDIR/launcher/user.sh" && service_problem)
    fi
}

zabra_failure=
config=$zabra_config try_start
export ZABRA_START_PROBLEM=$zabra_failure
zabra_names=$(zabra_exported_names) || exit
printf '\n%s\n' "$zabra_line"
zabra_quote="'\"'\"'"
for zabra_name in $zabra_names; do
    # Skips ZABRA_CHECK_*, because the check has newer values.
    [[ $zabra_name != ZABRA_CHECK_* ]] || continue
    zabra_value=${!zabra_name:-}
    zabra_value=${zabra_value//\'/$zabra_quote}
    printf "export %s='%s'\n" "$zabra_name" "$zabra_value"
done
