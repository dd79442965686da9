import * as pulumi from "@pulumi/pulumi";
import type { Site } from "#inventory/site";
import { refuse } from "../../common/refuse";
import type { Secrets } from "../../common/secrets";
import { userPasswordSetting } from "./access-schema";
import { loginFile, traefik } from "./render";
import { renderLogin } from "./render-access";
import { lacksPassword, usersOf } from "./validate";

/**
 * The Secret with the login's middlewares, for a site that has a login and no `userPasswordFaults`.
 */
export function loginSecret(site: Site, secrets: Secrets) {
  const { authentication, domain } = site.web!;
  const users = usersOf(site);
  const passwords = pulumi.all(
    Object.fromEntries(users.map((user) => [user, secrets.get(userPasswordSetting(user))!])),
  );
  const text = passwords.apply((known) => {
    // Only here is a secret's value known.
    refuse("The login", users.filter((user) => known[user] === "").map(lacksPassword));
    return renderLogin(authentication!, domain, known);
  });
  return {
    metadata: { name: loginFile, namespace: traefik },
    stringData: { "login.yaml": pulumi.secret(text) },
  };
}
