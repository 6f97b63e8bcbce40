# Completes heliograph in fish: heliograph completion fish | source

set -g _heliograph_commands 'demo:
run:
doctor:
verify:
repair:
restore:
@COMMANDS@'

set -g _heliograph_options '@OPTIONS@'

function _heliograph_named
    string split \n -- $argv[1] | string replace : \t
end

function _heliograph
    set -l words (commandline -opc)
    set -l word (commandline -ct)
    if test (count $words) -eq 1
        _heliograph_named $_heliograph_commands
    else if string match -q -- '-*' $word
        set -l own (string split \n -- $_heliograph_options | string match -- "$words[2]:*")
        _heliograph_named (string replace -- "$words[2]:" '' $own | string collect)
    else if contains -- $words[-1] -o --output
        printf '%s\n' table json otlp
    else
        $words[1] complete $words[2] -- $word 2>/dev/null
    end
end

complete -c heliograph -e
complete -c heliograph -f -a '(_heliograph)'
