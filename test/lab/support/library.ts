/**
 * A database beside a library of files, and shell texts for the hosts that have it or its backups.
 */
import { borgEnvironment } from "#components/data/backups/live/borg";
import { versionedBook } from "./versioned-book";

/**
 * The guestbook with its MariaDB in the local volume `rows` of the host `one`. Another image
 * upgrades it, and replaces both pods.
 * @param fields further fields of the web app's container, such as its volumes
 */
export function libraryBook(image: string, fields: object) {
  const book = versionedBook(image, "true", { local: true }, { host: "one" });
  const { guestbook } = book.programs;
  const environment = { ...guestbook.environment, VERSION: image };
  return {
    ...book,
    programs: { ...book.programs, guestbook: { ...guestbook, environment, ...fields } },
  };
}

/** Writes files of random bytes, a thousand to a folder: FOLDER/0/0, FOLDER/0/1 and so on. */
export const writeFiles = (folder: string, count: number, bytes: number, first = 0) =>
  `python3 -c 'import os
for n in range(${first}, ${first + count}):
    if n == ${first} or n % 1000 == 0: os.makedirs(f"${folder}/{n // 1000}", exist_ok=True)
    with open(f"${folder}/{n // 1000}/{n}", "wb") as file: file.write(os.urandom(${bytes}))'`;

/** Prints the total bytes of the files that these arguments of `find` select. */
export const sumBytes = (selection: string) =>
  `find ${selection} -type f -printf '%s\\n' | awk '{ sum += $1 } END { printf "%.0f", sum }'`;

/** Runs Borg on the host's own repository. */
export const ownBorg = (args: string) =>
  `${borgEnvironment}\nBORG_REPO=$(cat "$HOME/repository") borg --lock-wait 600 ${args}`;
