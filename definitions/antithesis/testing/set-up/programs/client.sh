# ask STORE REQUEST ELEMENT prints the answer, or nothing.
ask() {
  timeout 2 bash -c 'exec 3<>/dev/tcp/$0/7000 && echo "$1 $2" >&3 && read -r answer <&3 && echo "$answer"' "$@" 2>/dev/null
}

# report TYPE HIT CONDITION MESSAGE empties the file first, as a new program with an SDK does.
report() {
  printf '{"antithesis_assert":{"assert_type":"%s","must_hit":true,"hit":%s,"condition":%s,"message":"%s"}}\n' "$@" \
    >"$ANTITHESIS_SDK_LOCAL_OUTPUT"
}
