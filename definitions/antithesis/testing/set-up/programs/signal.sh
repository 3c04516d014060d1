# A job that signals when both stores answer.
. /programs/client.sh
until [ "$(ask head add ready)" = yes ]; do sleep 0.2; done
sleep 1
echo '{"antithesis_setup":{"status":"complete","details":null}}' >>"$ANTITHESIS_OUTPUT_DIR/sdk.jsonl"
