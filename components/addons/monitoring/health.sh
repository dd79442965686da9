# The probe of `status`.

report_body() { body=$(curl -q -sf --globoff --noproxy '*' --max-time "$seconds" "$url") && fact body "$body"; }
