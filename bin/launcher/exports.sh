# shellcheck shell=bash
# A Bash of its own runs this file for a check. It prints the errors of the environment files, the line in its argument, and
# the commands that export the server's variables. What the files print goes to descriptor 3.
zabra_line=$1
shift
# shellcheck source=/dev/null
. "$ZOOBINDIR/zkEnv.sh" 2>&1 >&3
# shellcheck source=bin/launcher/shell.sh
. "$ZOOBINDIR/launcher/shell.sh"
zabra_merge_flags
printf '\n%s\n' "$zabra_line"
# With Bash 3.2, `export -p` would also print names that no shell can set.
zabra_quote="'\"'\"'"
for zabra_name in $(compgen -e); do
    # Skips ZABRA_CHECK_*, because the check has newer values.
    [[ $zabra_name =~ ^[A-Za-z_][A-Za-z0-9_]*$ && $zabra_name != ZABRA_CHECK_* ]] || continue
    zabra_value=${!zabra_name:-}
    zabra_value=${zabra_value//\'/$zabra_quote}
    printf "export %s='%s'\n" "$zabra_name" "$zabra_value"
done
