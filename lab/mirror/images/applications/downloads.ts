import { copyFileSync, mkdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { Upstream } from "#artifacts/upstream";
import { unpackCondaPackage } from "#lab/toolchain/conda-forge";
import { goBinary } from "#lab/toolchain/go-binaries";
import { goSourceFolder } from "#lab/toolchain/go-build";
import { sha256OfFile } from "#lab/toolchain/hash";
import { run } from "#lab/twin/run";
import type { Downloads } from "./recipe";

/** @param list lines of a SHA-256 and a path in the repository @param folder in the image */
export const jars = (list: string, folder: string): Downloads => ({
  origin: "Maven Central",
  list,
  async fetch(file, tree) {
    mkdirSync(join(tree, folder), { recursive: true });
    const lines = readFileSync(file, "utf8").matchAll(/^(\w+) +(\S+)$/gm);
    for (const [, sha256, path = ""] of lines) {
      const jar = join(tree, folder, basename(path));
      await new Upstream().download(`https://repo.maven.apache.org/maven2/${path}`, jar);
      const found = await sha256OfFile(jar);
      if (found !== sha256)
        throw new Error(`${path} has the SHA-256 ${found}, but ${list} says ${sha256}`);
    }
  },
});

/** For the Python of Debian 13. @param list all requirements, with the hashes that pip checks */
export const wheels = (list: string): Downloads => ({
  origin: "PyPI",
  list,
  async fetch(file, tree) {
    await run(
      "python3",
      [
        ...["-m", "pip", "install", "--quiet", "--disable-pip-version-check", "--no-deps"],
        ...["--no-compile", "--require-hashes", "--only-binary=:all:", "--python-version=3.13.5"],
        ...["2014", "_2_28", "_2_34"].map((glibc) => `--platform=manylinux${glibc}_x86_64`),
        // pip would compare it with the workstation's Python.
        "--ignore-requires-python",
        ...["--target", join(tree, "usr/local/lib/python3.13/dist-packages")],
        ...["--requirement", file],
      ],
      { timeoutSeconds: 1800 },
    );
  },
});

/**
 * Unpacked below /usr/local. @param list lines of a SHA-256, a name, a version and a build string
 */
export const condaPackages = (list: string): Downloads => ({
  origin: "conda-forge",
  list,
  async fetch(file, tree) {
    const lines = readFileSync(file, "utf8").matchAll(/^(\w+) +(\S+) (\S+) (\S+)$/gm);
    for (const [, sha256 = "", name = "", version = "", build = ""] of lines)
      await unpackCondaPackage({ name, version, build, sha256 }, join(tree, "usr/local"));
  },
});

/** Files of Kubernetes' test/images, in the image's root. @param list lines of their paths there */
export const kubernetesTestFiles = (list: string): Downloads => ({
  origin: "Kubernetes' test/images",
  list,
  async fetch(file, tree) {
    const images = join(await goSourceFolder(goBinary("agnhost")), "test/images");
    for (const path of readFileSync(file, "utf8").trim().split("\n"))
      copyFileSync(join(images, path), join(tree, basename(path)));
  },
});
