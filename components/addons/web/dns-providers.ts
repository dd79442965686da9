import { shown } from "#inventory/one-line";
import { suggest } from "#inventory/suggest";

/** Where lego describes its providers. */
export const providersManual = "https://go-acme.github.io/lego/dns/";

/**
 * What `--dns` takes in the lego of artifacts/versions.ts, except "manual", which waits for a
 * person.
 */
export const dnsProviders: readonly string[] = `
  abion acme-dns acmedns active24 alidns aliesa allinkl alwaysdata anexia artfiles arvancloud auroradns autodns axelname
  azion azuredns baiducloud beget binarylane bindman bluecat bluecatv2 bookmyname bunny checkdomain civo clouddns
  cloudflare cloudns cloudpress cloudru com35 connbyte conoha conohav3 constellix corenetworks cpanel curanet czechia
  dandomain ddnss derak desec designate digitalocean dinahosting directadmin dns51 dnscale dnsexit dnshomede dnsimple
  dnsla dnsmadeeasy dnsmint dnsservices dnsupdate dode domainnameshop domeneshop dreamhost duckdns dyn dynadot
  dyndnsfree dynu easydns edgecenter edgedns edgeone efficientip epik eurodns euserv excedo exec exoscale f5xc fastdns
  feno fornex freemyip gandi gandiv5 gcloud gcore gehirn gigahostno glesys gname godaddy godaddyv3 gravity hetzner
  hostingde hostinger hostingnl hosttech hostup httpnet httpreq huaweicloud hurricane hyperone ibmcloud iijdpf infoblox
  infomaniak internetbs inwx ionos ionoscloud ipv64 ispconfig ispconfigddns jdcloud joker katapult keyhelp leaseweb
  liara lightsail limacity linode linodev4 liquidweb loopia luadns mailinabox manageengine metaname metaregistrar
  mijnhost mittwald myaddr mydnsjp myra mythicbeasts namecheap namedotcom namesilo namesurfer nearlyfreespeech nederhost
  neodigit netcup netcupv1 netlify netnod nexdns ngenix nicmanager nicru nifcloud njalla nodion nordname ns1 octenium
  omglol onecloudru onlinenet openprovider opusdns oraclecloud otc ovh pdns plesk pointdns porkbun poweradmin primedns
  rackspace rage4 rainyun rcodezero regfish regru rfc2136 rimuhosting route53 safedns sakuracloud scaleway scannet
  selectel selectelv2 selfhostde selfhostdev2 servercow shellrent simply sonic spaceship stackpath syse technitium tele3
  tencentcloud timewebcloud todaynic transip ucloud ultradns uniteddomains variomedia veesp vegadns vercel versio
  vinyldns virtualname vkcloud volcengine vscale vultr wannafind webglobe webnames webnamesca webnamesru websupport
  wedos westcn xinnet yandex yandex360 yandexcloud zilore zoneedit zoneee zonomi`
  .trim()
  .split(/\s+/);

/**
 * For providers that are common in homes: the sets of variables that each can authenticate with,
 * the usual one first.
 */
export const logins: Readonly<Record<string, readonly (readonly string[])[]>> = {
  cloudflare: [
    ["CLOUDFLARE_DNS_API_TOKEN"],
    ["CF_DNS_API_TOKEN"],
    ["CLOUDFLARE_EMAIL", "CLOUDFLARE_API_KEY"],
    ["CF_API_EMAIL", "CF_API_KEY"],
  ],
  desec: [["DESEC_TOKEN"]],
  digitalocean: [["DO_AUTH_TOKEN"]],
  duckdns: [["DUCKDNS_TOKEN"]],
  exec: [["EXEC_PATH"]],
  hetzner: [["HETZNER_API_TOKEN"], ["HETZNER_API_KEY"]],
  ionos: [["IONOS_API_KEY"]],
  namecheap: [["NAMECHEAP_API_USER", "NAMECHEAP_API_KEY"]],
  porkbun: [["PORKBUN_API_KEY", "PORKBUN_SECRET_API_KEY"]],
};

/** Why a name is not that of a provider; undefined if it is. */
export function dnsProviderFault(name: string): string | undefined {
  if (dnsProviders.includes(name)) return undefined;
  const meant = suggest(name, dnsProviders);
  const advice = meant === undefined ? "write one like cloudflare" : `did you mean ${meant}?`;
  return `${shown(name)} is not one of lego's providers (${providersManual}); ${advice}`;
}
