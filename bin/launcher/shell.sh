# shellcheck shell=bash
# Removes the settings that would change what Bash and the standard programs do in these scripts.
#
# Each script first runs itself again with `bash -p`. That Bash takes no functions and no options from its caller, and does
# not read BASH_ENV. zabra and zkServer.sh read this file again after the environment files, which can set the same things.
unset BASH_COMPAT BASH_ENV CDPATH EXECIGNORE FUNCNEST GLOBIGNORE GREP_OPTIONS IFS POSIXLY_CORRECT QUOTING_STYLE TMOUT
IFS=$' \t\n'
set +o posix +o noclobber +o noglob
shopt -u failglob nocaseglob nocasematch nullglob
export -n BASHOPTS SHELLOPTS

# Prints the names of the exported variables, without those that no shell can set. Some builds of Bash have no compgen.
# Bash escapes each " and $ inside a value, so the pattern skips the further lines of a value.
zabra_exported_names() {
    export -p | LC_ALL=C sed -nE 's/^declare -[A-Za-z]+ ([A-Za-z_][A-Za-z0-9_]*)=["$].*/\1/p'
}

# Prints the commands that define the caller's exported functions. zkEnv.sh gives these functions to the environment files.
zabra_caller_functions() { "$BASH" -- "$ZOOBINDIR/launcher/functions.sh" 2>/dev/null; }
