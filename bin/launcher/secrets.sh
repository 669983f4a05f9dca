# shellcheck shell=bash
# Keeps passwords out of the list of processes, which every user of the machine can read.

# hide_secrets ARGUMENT...: puts the arguments into the array `shown`, with *** for each that may have a secret. That argument
# goes into ZABRA_SECRET_N, where N counts the arguments from 0. Java puts the argument back, so hiding too much does no harm.
hide_secrets() {
    local word last='' second_last=''
    shown=()
    for word; do
        if [[ $last == --auth || $second_last == addauth || $word == --auth=* || $word == *digest:*:* ||
            $word == *[Pp]assword=* || $word == *superDigest=* ]]; then
            export "ZABRA_SECRET_${#shown[@]}=$word"
            shown+=('***')
        else
            unset "ZABRA_SECRET_${#shown[@]}"
            shown+=("$word")
        fi
        second_last=$last last=$word
    done
}
