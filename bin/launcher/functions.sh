# shellcheck shell=bash
# A Bash without -p runs this file, and so has the caller's exported functions. It prints the commands that define these
# functions, and that add their names to the array `zabra_functions`.
#
# It first removes the functions that replace a builtin, because this file and zkEnv.sh need the builtins. In the POSIX mode,
# no function can replace `unset`.
POSIXLY_CORRECT=1
unset -f enable unset
unset POSIXLY_CORRECT
# shellcheck disable=SC2046
unset -f $(enable)
declare -F | while read -r _ _ name; do
    declare -f -- "$name"
    printf 'zabra_functions+=(%q)\n' "$name"
done
