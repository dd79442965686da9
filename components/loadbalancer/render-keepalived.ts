import { apiPort } from "../../inventory/api-port";
import { shellFile } from "../../provider/shell-file";

const folder = "/usr/local/lib/croft/address";

/**
 * What a host needs to hold the virtual IP: its files by path, and its unit. @param address IPv4
 */
export function renderKeepalived(address: string): {
  readonly files: Readonly<Record<string, string>>;
  readonly unitText: string;
} {
  return {
    files: {
      [`${folder}/hold-address.sh`]: shellFile(__dirname, "hold-address.sh"),
      [`${folder}/keepalived.conf`]: renderConfiguration(address),
    },
    unitText: `[Unit]
Description=${address}, on one of several hosts
Wants=network-online.target
After=network-online.target

[Service]
ExecStart=/bin/sh ${folder}/hold-address.sh ${address}
Restart=always
RestartSec=5

[Install]
WantedBy=multi-user.target
`,
  };
}

/**
 * All hosts have the same priority, so the virtual IP stays where it is until that host sends no
 * advertisement for three seconds, or cannot reach the API any more and another one can. While none
 * can, it stays too, since web apps may still be served.
 *
 * @see keepalived.conf(5)
 */
function renderConfiguration(address: string): string {
  return `global_defs {
    script_user root
    enable_script_security
}

vrrp_script api {
    script "/usr/bin/curl -skf -m 2 -o /dev/null https://127.0.0.1:${apiPort}/readyz"
    interval 2
    timeout 3
    fall 2
    rise 2
    weight 50
}

vrrp_instance croft {
    state BACKUP
    interface @INTERFACE@
    # Other sites in this network have another address, and so another number.
    virtual_router_id ${address.split(".").at(-1)}
    priority 100
    advert_int 1
    virtual_ipaddress {
        ${address}
    }
    track_script {
        api
    }
}
`;
}
