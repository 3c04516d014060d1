# Runs the program that its arguments name.
exec "$@"
