import type { ImageConfig } from "./layout";

/** How to build an image that is not copied from upstream. */
export interface ImageRecipe {
  /** Build on a Debian root file system with network tools. @default from scratch */
  readonly networkTools?: true;
  /** Maps the name of a Go binary to its path in the image. */
  readonly programs: Readonly<Record<string, string>>;
  readonly start: Omit<ImageConfig, "architecture" | "env">;
}

/** In /usr/local/bin, since the pods that kubeadm creates call commands by bare name. */
function kubernetes(name: string): ImageRecipe {
  return { programs: { [name]: `usr/local/bin/${name}` }, start: { cmd: [name] } };
}

/** By the catalogue's image names. Ceph's image contains no Go binary and is built in ceph.ts. */
export const imageRecipes: Readonly<Record<string, ImageRecipe>> = {
  "kube-apiserver": kubernetes("kube-apiserver"),
  "kube-controller-manager": kubernetes("kube-controller-manager"),
  "kube-scheduler": kubernetes("kube-scheduler"),
  "kube-proxy": { ...kubernetes("kube-proxy"), networkTools: true },
  etcd: {
    programs: { etcd: "usr/local/bin/etcd", etcdctl: "usr/local/bin/etcdctl" },
    start: { cmd: ["etcd"] },
  },
  coredns: { programs: { coredns: "coredns" }, start: { entrypoint: ["/coredns"] } },
  pause: { programs: { pause: "pause" }, start: { entrypoint: ["/pause"], user: "65535:65535" } },
  flannel: {
    networkTools: true,
    programs: { flanneld: "opt/bin/flanneld" },
    start: { entrypoint: ["/opt/bin/flanneld"] },
  },
  "local-path-provisioner": {
    programs: { "local-path-provisioner": "usr/bin/local-path-provisioner" },
    start: { cmd: ["/usr/bin/local-path-provisioner"] },
  },
  "metallb-controller": {
    programs: { "metallb-controller": "controller" },
    start: { entrypoint: ["/controller"] },
  },
  "metallb-speaker": {
    programs: { "metallb-speaker": "speaker" },
    start: { entrypoint: ["/speaker"] },
  },
  "metrics-server": {
    programs: { "metrics-server": "metrics-server" },
    start: { entrypoint: ["/metrics-server"], user: "65534" },
  },
  "kube-network-policies": {
    programs: { "kube-network-policies": "bin/netpol" },
    start: { cmd: ["/bin/netpol"] },
  },
  vlagent: {
    programs: { "vlagent-prod": "vlagent-prod" },
    start: { entrypoint: ["/vlagent-prod"] },
  },
  visits: {
    programs: { visits: "visits" },
    start: { entrypoint: ["/visits"], user: "65532:65532" },
  },
};
