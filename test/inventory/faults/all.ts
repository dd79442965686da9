import { cases as access } from "./access";
import { cases as addresses } from "./addresses";
import { cases as artifacts } from "./artifacts";
import { cases as backups } from "./backups";
import { cases as builds } from "./builds";
import { cases as clusterOptions } from "./cluster-options";
import { cases as containers } from "./containers";
import { cases as corefile } from "./corefile";
import { cases as dns } from "./dns";
import { cases as filesystem } from "./filesystem";
import { cases as homes } from "./homes";
import { cases as hostKeys } from "./host-keys";
import { cases as hosts } from "./hosts";
import { cases as jumps } from "./jumps";
import { cases as keysAndTypes } from "./keys-and-types";
import { cases as labelsAndTaints } from "./labels-and-taints";
import { cases as maas } from "./maas";
import { cases as mesh } from "./mesh";
import { cases as monitoring } from "./monitoring";
import { cases as names } from "./names";
import { cases as networks } from "./networks";
import { cases as placement } from "./placement";
import { cases as ports } from "./ports";
import { cases as power } from "./power";
import { cases as reach } from "./reach";
import { cases as containerFields } from "./container-fields";
import { cases as jobs } from "./jobs";
import { cases as releases } from "./releases";
import { cases as roles } from "./roles";
import { cases as scripts } from "./scripts";
import { cases as storage } from "./storage";
import { cases as syntax } from "./syntax";
import { cases as text } from "./text";
import { cases as networkPolicies } from "./network-policies";
import { cases as nfs } from "./nfs";
import { cases as ups } from "./ups";
import { cases as virtualDisks } from "./virtual-disks";
import { cases as volumes } from "./volumes";
import { cases as web } from "./web";
import { cases as wildcardAndOutside } from "./wildcard-and-outside";

export const subjects = [
  text,
  syntax,
  names,
  keysAndTypes,
  placement,
  hosts,
  hostKeys,
  addresses,
  jumps,
  networks,
  ports,
  maas,
  mesh,
  roles,
  labelsAndTaints,
  corefile,
  clusterOptions,
  dns,
  storage,
  filesystem,
  virtualDisks,
  releases,
  reach,
  containerFields,
  containers,
  jobs,
  builds,
  nfs,
  volumes,
  web,
  wildcardAndOutside,
  access,
  networkPolicies,
  monitoring,
  power,
  backups,
  scripts,
  ups,
  artifacts,
  homes,
];
