. ../../../provider/waiting.sh

# Prints something if $folder is or has a file. It fails if that cannot be told.
find_files() { within 30 print_first_file; }

print_first_file() { [ ! -e "$folder" ] || find -H "$folder" -name .croft-restore -prune -o -type f -print -quit; }
