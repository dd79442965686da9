/**
 * The images of Kubernetes' conformance tests. Their tags are those of test/utils/image/manifest.go
 * in its source, and the substitutes have what the tests use of the Dockerfiles in test/images.
 */
import type { ArtifactRow } from "#artifacts/catalogue";
import { kubernetesTestFiles } from "./downloads";
import type { ApplicationRecipe } from "./recipe";

const repository = "registry.k8s.io/e2e-test-images";

const networkTools = {
  packages: ["bash", "bind9-dnsutils", "curl", "iproute2", "libc-bin", "netcat-openbsd"],
  programs: {},
  links: { "usr/bin/nc": "nc.openbsd" },
};

const agnhost = (name: string, command: string): ApplicationRecipe => ({
  ...networkTools,
  image: `${repository}/${name}`,
  goBinaries: { agnhost: "agnhost" },
  links: { ...networkTools.links, "agnhost-2": "agnhost" },
  downloads: kubernetesTestFiles("agnhost-files.txt"),
  start: { entrypoint: ["/agnhost"], cmd: [command] },
});

const nginx = (tag: string): ApplicationRecipe => ({
  image: `${repository}/nginx:${tag}`,
  packages: ["nginx"],
  programs: {},
  user: { name: "nginx", id: 101, folders: ["var/lib/nginx"] },
  texts: {
    "etc/nginx/nginx.conf":
      "user nginx;\nevents {}\nhttp { access_log off; server { root /usr/share/nginx/html; } }\n",
  },
  start: { cmd: ["nginx", "-g", "daemon off;"] },
});

const bare = { packages: [], programs: {} };

export const conformanceRecipes: readonly ApplicationRecipe[] = [
  agnhost("agnhost:2.66.1", "pause"),
  agnhost("agnhost:2.55", "pause"),
  agnhost("nautilus:1.8", "test-webserver"),
  {
    ...agnhost("kitten:1.8", "test-webserver"),
    downloads: kubernetesTestFiles("kitten-files.txt"),
  },
  nginx("1.15-4"),
  nginx("1.27-0"),
  {
    ...bare,
    image: `${repository}/busybox:1.37.0-1`,
    // The shell of Debian's BusyBox drops variables with names such as `data-1`, which tests expect
    // from `sh -c env`.
    packages: ["bash"],
    links: { "usr/bin/sh": "bash" },
    start: { cmd: ["sh"] },
  },
  { ...networkTools, image: `${repository}/glibc-dns-testing:2.0.0`, start: { cmd: ["bash"] } },
  {
    ...bare,
    image: `${repository}/nonewprivs:1.4`,
    goBinaries: { "usr/local/bin/nnp": "nonewprivs" },
    setuid: ["usr/local/bin/nnp"],
    start: { cmd: ["nnp"] },
  },
  {
    ...bare,
    image: `${repository}/sample-apiserver:1.29.2`,
    goBinaries: { "sample-apiserver": "sample-apiserver" },
    start: { entrypoint: ["/sample-apiserver"] },
  },
];

/** All that the tests need beside the cluster's own images. */
export const conformanceImages: readonly ArtifactRow[] = [
  ...conformanceRecipes.map(({ image }) => image),
  "registry.k8s.io/etcd:3.6.8-0",
].map((source) => {
  const [name = "", version = ""] = source.replace("registry.k8s.io/", "").split(":");
  return { name, version, architecture: "amd64", kind: "image", source };
});
