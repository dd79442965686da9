/**
 * Dockerfiles as people write them for Docker, on the builder of builds/builder. The base image has
 * only a shell, and the builder's own registry is its mirror. Not proved here: real compilers and
 * package managers, and a frontend from an image.
 */
import { readFileSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { kind } from "#components/addons/builds/kinds/built-images/kind";
import { folderWith, writeFiles } from "../../support/contexts";
import {
  built,
  inputsFor,
  listed,
  manifestOf,
  opened,
  registry,
  startBuilder,
  tagOf,
  unpacked,
  withShell,
} from "../support/builder";

let base: string;
beforeAll(async () => {
  await startBuilder();
  base = `registry.invalid/shell/app:${tagOf(await built("shell", withShell({ Dockerfile: "FROM scratch\nCOPY root /" })))}`;
});

async function imageOf(context: string) {
  const inputs = { ...inputsFor("toy", context), mirror: new URL(registry).origin };
  await kind.create(opened.session, inputs);
  const folder = await unpacked("toy", tagOf(inputs));
  const manifest = (await (await manifestOf("toy", tagOf(inputs))).json()) as {
    config: { digest: string };
  };
  const blob = await fetch(`${registry}/toy/app/blobs/${manifest.config.digest}`);
  const { config } = (await blob.json()) as { config: object };
  return { folder, config, text: (path: string) => readFileSync(join(folder, path), "utf8") };
}

// Broken by: a cache key without the mounted files, or a copy of the context that is updated by
// size and time.
test.each([
  ["a file of the context", "type=bind,source=line,target=/in/line"],
  ["the context, without a type", "target=/in"],
  ["the context, writable", "target=/in,rw"],
  ["an earlier stage", "type=bind,from=earlier,target=/in"],
])("a step that mounts %s sees each edit, also back to earlier content", async (_, mount) => {
  const context = folderWith({
    Dockerfile: `FROM scratch AS earlier
COPY line /
FROM ${base}
RUN --mount=${mount} read -r line </in/line && echo $line >/seen
`,
  });
  for (const [round, line] of ["one\n", "two\n", "one\n", "two\n"].entries()) {
    // Without another change, earlier content would have an earlier tag, and not be built.
    writeFiles(context, { line, round: String(round) });
    utimesSync(join(context, "line"), 1e9, 1e9);
    expect((await imageOf(context)).text("seen")).toBe(line);
  }
});

test("the instructions of `docker init` for Go build, and an edit repeats only the compilation", async () => {
  const context = folderWith({
    Dockerfile: `# syntax=docker/dockerfile:1

ARG BASE=${base}
FROM --platform=$BUILDPLATFORM \${BASE} AS compiler
WORKDIR /code
RUN --mount=type=cache,target=/modules/ \\
    --mount=type=bind,source=needs,target=needs \\
    read -r needs <needs && printf "$needs;" >>/modules/downloads
ARG TARGETARCH
RUN --mount=type=cache,target=/modules/ \\
    --mount=type=bind,target=. \\
    read -r main <main; read -r downloads </modules/downloads; printf "$main $TARGETARCH $downloads" >/app

FROM \${BASE} AS runtime
ARG UID=4242
RUN echo "toy:x:\${UID}:\${UID}::/:" >/etc/passwd
USER toy
COPY --from=compiler /app /bin/
EXPOSE 3000
ENTRYPOINT [ "/bin/app" ]
`,
    needs: "a\n",
    main: "first\n",
  });
  const { text, config } = await imageOf(context);
  expect(text("bin/app")).toBe("first amd64 a;");
  expect(config).toMatchObject({ User: "toy", Entrypoint: ["/bin/app"] });
  writeFiles(context, { main: "second\n" });
  expect((await imageOf(context)).text("bin/app")).toBe("second amd64 a;");
  writeFiles(context, { needs: "b\n" });
  expect((await imageOf(context)).text("bin/app")).toBe("second amd64 a;b;");
});

test("heredocs, COPY --link and --parents, SHELL, a start interval and writes below a VOLUME take effect", async () => {
  const Dockerfile = `# syntax=docker/dockerfile:1.7-labs
FROM ${base}
COPY <<END /data/copied
from a heredoc
END
COPY --link a/x.json /data/linked
COPY --parents */*.json /data/
VOLUME /data
SHELL ["/bin/sh", "-fc"]
RUN <<END
echo * >/data/written
echo again >>/data/written
END
HEALTHCHECK --start-period=1m --start-interval=2s CMD true
`;
  const { folder, text, config } = await imageOf(
    folderWith({ Dockerfile, "a/x.json": "x", "a/other": "", "b/y.json": "y" }),
  );
  expect(listed(join(folder, "data")).join(" ")).toBe(
    "a a/x.json b b/y.json copied linked written",
  );
  expect(["data/copied", "data/linked", "data/written"].map(text)).toEqual([
    "from a heredoc\n",
    "x",
    "*\nagain\n",
  ]);
  expect(config).toMatchObject({ Healthcheck: { StartInterval: 2e9 } });
});

test("a step resolves names as its host does, and is the first to be killed for memory", async () => {
  const Dockerfile = `FROM ${base}
RUN for f in /etc/hosts /etc/resolv.conf /proc/self/oom_score_adj; do while read -r l; do echo $l; done <$f; done >/seen`;
  expect((await imageOf(folderWith({ Dockerfile }))).text("seen").split("\n")).toEqual(
    expect.arrayContaining(["192.0.2.7 nas", "nameserver 127.0.0.9", "1000"]),
  );
});

test("a mistake in a Dockerfile is reported with its line", () =>
  expect(imageOf(folderWith({ Dockerfile: "FROM scratch\nCOYP . /" }))).rejects.toThrow(
    /line 2: unknown instruction: COYP/,
  ));
