import { quote } from "#provider/shell-file";

const client = `import sys, urllib.request as r
sys.stdout.buffer.write(r.urlopen(sys.argv[1], sys.argv[2].encode() or None, 30).read())`;

/**
 * Shell text for a control plane that waits for a guestbook, adds a row, and prints the page. It
 * asks the Service from the application's own pod, since an isolated release accepts no connection
 * from another node.
 */
export function askForRows(namespace: string, service: string, line = ""): string {
  const ask = `kubectl --kubeconfig /etc/kubernetes/admin.conf -n ${namespace} exec -q service/${service} -- python3 -c ${quote(client)} http://${service}:8080/`;
  return `deadline=$(($(date +%s) + 300))
    until page=$(${ask} ''); do [ "$(date +%s)" -lt $deadline ] || exit 1; sleep 2; done
    ${line ? `${ask} ${quote(line)}` : `printf '%s\\n' "$page"`}`;
}
