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
