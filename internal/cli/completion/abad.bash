# bash completion for abad: source <(abad completion bash)

_abad() {
	local cur="${COMP_WORDS[COMP_CWORD]}"
	local words=("${COMP_WORDS[@]:0:COMP_CWORD}")
	local IFS=$'\n'
	COMPREPLY=()
	[[ "${words[*]}"$'\n' == *$'\n--\n'* ]] && return # abad has nothing to offer there
	[[ $cur == -* ]] && words+=(-)
	type -P "${words[0]}" >/dev/null || words[0]=abad # an alias, or ~/bin/abad
	COMPREPLY=($(compgen -W "$(SHELL=bash "${words[@]}" --generate-bash-completion 2>/dev/null)" -- "$cur"))
}

# Where abad has nothing to offer, it may be a file.
complete -o bashdefault -o default -F _abad abad
