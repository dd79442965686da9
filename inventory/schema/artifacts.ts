import { z } from "zod";
import { defaults } from "../defaults";
import { httpUrl, text } from "./texts";

export const artifacts = z
  .strictObject({
    lock: text((value) =>
      value.trim() === "" ? `is empty; write a path like ${defaults.lock}` : undefined,
    )
      .optional()
      .describe(
        "Path of the lock file, which holds the hash of every artifact. It is absolute or relative to the project.",
      )
      .meta({ default: defaults.lock }),
    mirror: z
      .strictObject({
        http: httpUrl("http://192.168.1.2:8480", { path: true })
          .describe("Base URL that serves every file.")
          .meta({ examples: ["http://192.168.1.2:8480"] }),
        registry: httpUrl("http://192.168.1.2:8481", { path: false })
          .describe("OCI registry that serves every image under its upstream path.")
          .meta({ examples: ["http://192.168.1.2:8481"] }),
      })
      .optional()
      .describe(
        "A mirror that serves all artifacts, for sites without internet access. It cannot be in the mesh, which is " +
          "set up later. Without a mirror, artifacts are downloaded from upstream.",
      ),
  })
  .describe("Sources and hashes of the binaries and images that hosts download.");
