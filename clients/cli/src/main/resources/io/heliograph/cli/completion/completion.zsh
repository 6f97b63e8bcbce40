#compdef heliograph
# Completes heliograph in zsh: source <(heliograph completion zsh)

_heliograph_commands='demo:
run:
doctor:
verify:
repair:
restore:
@COMMANDS@'

_heliograph_options='@OPTIONS@'

_heliograph() {
  local -a candidates open
  if (( CURRENT == 2 )); then
    candidates=("${(@f)_heliograph_commands}")
    _describe command candidates
  elif [[ $PREFIX == -* ]]; then
    candidates=("${(@M)${(@f)_heliograph_options}:#$words[2]:*}")
    candidates=("${(@)candidates#$words[2]:}")
    _describe option candidates
  elif [[ $words[CURRENT-1] == (-o|--output) ]]; then
    compadd table json otlp
  else
    candidates=("${(@f)$($words[1] complete $words[2] -- $PREFIX 2>/dev/null)}")
    open=("${(@M)candidates:#*[:=]}")
    candidates=("${(@)candidates:#*[:=]}")
    compadd -S '' -a open
    compadd -a candidates
  fi
}

compdef _heliograph heliograph
