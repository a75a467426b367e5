#compdef abad
# zsh completion for abad: source <(abad completion zsh)

_abad() {
	local -a offers command
	command=("${(@)words[1,CURRENT-1]}")
	if (( ! ${command[(Ie)--]} )); then # after that, abad has nothing to offer
		[[ ${words[CURRENT]} == -* ]] && command+=(-)
		whence -p "${command[1]}" >/dev/null || command[1]=abad # an alias, or ~/bin/abad
		offers=("${(@f)$(SHELL=zsh "${command[@]}" --generate-bash-completion 2>/dev/null)}")
	fi
	if [[ -n ${offers[1]} ]]; then
		_describe abad offers
	else
		_files # where abad has nothing to offer, it may be a file
	fi
}

compdef _abad abad
[[ ${funcstack[1]} != _abad ]] || _abad # from its fpath, zsh loads this file at the first question
