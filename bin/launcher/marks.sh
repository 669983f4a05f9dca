# shellcheck shell=bash
# Names the marks that editors put at the start of an environment file. Bash takes such a mark as a part of the first word.

# mark_problem FILE: prints a warning if the file begins with a mark. Fails otherwise.
mark_problem() (
    LC_ALL=C
    IFS= read -r -n3 -d '' first <"$1" || true
    case ${first:-} in
        $'\xef\xbb\xbf')
            echo "$1 begins with a byte-order mark, so its first line has no effect, also a required login. Save the file without the mark."
            ;;
        $'\xff\xfe'* | $'\xfe\xff'*)
            echo "$1 is saved as UTF-16, so the server may lack flags, also a required login. Save the file as UTF-8."
            ;;
        *) return 1 ;;
    esac
)
