# Completes heliograph in bash: source <(heliograph completion bash)

_heliograph_commands='demo:
run:
doctor:
verify:
repair:
restore:
@COMMANDS@'

_heliograph_options='@OPTIONS@'

_heliograph() {
  local line=${COMP_LINE:0:COMP_POINT} command=${COMP_WORDS[1]} word names candidate
  word=${line##*[[:space:]]}
  COMPREPLY=()
  if [ "$COMP_CWORD" -eq 1 ]; then
    names=$(cut -d : -f 1 <<<"$_heliograph_commands")
  elif [[ $word == -* ]]; then
    names=$(sed -n "s/^$command:\([^:]*\):.*/\1/p" <<<"$_heliograph_options")
  elif [[ ${COMP_WORDS[COMP_CWORD-1]} == -o || ${COMP_WORDS[COMP_CWORD-1]} == --output ]]; then
    names=$'table\njson\notlp'
  else
    names=$("${COMP_WORDS[0]}" complete "$command" -- "$word" 2>/dev/null)
  fi
  # Of a word with a colon or an equals sign, bash replaces what follows it.
  local before=${word%"${word##*[:=]}"}
  while IFS= read -r candidate; do
    [[ -n $candidate && $candidate == "$word"* ]] && COMPREPLY+=("${candidate#"$before"}")
  done <<<"$names"
  [[ ${#COMPREPLY[@]} -eq 1 && ${COMPREPLY[0]} == *[:=] ]] && compopt -o nospace
  return 0
}

complete -o default -F _heliograph heliograph
