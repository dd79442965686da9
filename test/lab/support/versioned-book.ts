import { guestbook } from "./applications";

const { guestbook: app, db } = guestbook.programs;

/**
 * Two images with a shell that the lab has anyway. A change from one to the other is an upgrade.
 */
export const [oldImage, newImage]: [string, string] = [db.image, app.image];

/**
 * The guestbook, with an init container that may convert the files of its MariaDB.
 * @param volume and @param fields are further fields of the database's volume and container
 */
export function versionedBook(
  image: string,
  migration = "true",
  volume: object = {},
  fields: object = {},
) {
  const volumes = () => ({ "/var/lib/mysql": { size: "1Gi", name: "rows", ...volume } });
  const migrate = {
    image,
    runBefore: "db",
    entrypoint: ["sh", "-c", migration],
    user: 0,
    memory: "64Mi",
    volumes: volumes(),
  };
  return {
    ...guestbook,
    programs: {
      guestbook: { ...app, host: "one" },
      db: { ...db, volumes: volumes(), ...fields },
      migrate,
    },
  };
}
