# Runs a command on a virtual display of its own, until the command ends or stdin is closed.
# The caller must give this script its own process group, because it ends the whole group.
Xvfb -displayfd 1 -nolisten tcp -noreset -screen 0 1600x1100x24 | {
    read -r number && DISPLAY=":$number" "$@"
    kill 0
} &
read -r _
trap '' TERM
kill 0
wait
