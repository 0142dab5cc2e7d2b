# shellcheck shell=sh
# A core that starts, and ends at its next call.
read -r _
echo '{"status":{"term":0,"vote":0,"leader":0,"role":0}}'
read -r _
