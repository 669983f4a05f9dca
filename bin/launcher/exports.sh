# shellcheck shell=bash
# A Bash of its own runs this file for a check. It prints the errors of the environment files, the line in its argument, and
# the commands that export the server's variables. What the files print goes to descriptor 3.
zabra_line=$1
shift
# shellcheck source=bin/launcher/shell.sh
. "$ZOOBINDIR/launcher/shell.sh"
# shellcheck source=/dev/null
. "$ZOOBINDIR/zkEnv.sh" 2>&1 >&3
# shellcheck source=bin/launcher/shell.sh
. "$ZOOBINDIR/launcher/shell.sh"
zabra_merge_flags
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
