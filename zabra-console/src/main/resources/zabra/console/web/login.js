import { h } from "preact";
import { logIn, logOut } from "./api.js";
import { askForLogin } from "./token.js";
import { Dialog, Form, field } from "./ui/form.js";
import { visible } from "./ui/format.js";
import { empty, explainedBadge } from "./ui/parts.js";
import { button, input, option, p, section, select, span } from "./ui/tags.js";

/** @type {Record<string, string>} */
const SCHEMES = { sasl: "SASL: a user of the server's JAAS file", digest: "Digest: as with addauth digest" };

/**
 * Shows who the user is, and logs in or out.
 * @param {{user: User}} props
 */
export function Account({ user }) {
  const name = user.identities.findLast((each) => each.scheme !== "ip" && each.id);
  const title = user.identities.map((each) => `${each.scheme}:${each.id}`).join("\n");
  return [
    name && span({ class: "who", title }, visible(name.id)),
    user.unchecked &&
      explainedBadge(
        "Password not checked",
        "Digest accepts any password. If you lack a permission, yours may be wrong.",
      ),
    user.loggedIn
      ? button({ onClick: logOut }, "Log out")
      : user.schemes.length > 0 && button({ onClick: () => askForLogin(true) }, "Log in"),
  ];
}

/** @param {{user: User}} props */
export function LoginDialog({ user }) {
  const close = () => askForLogin(false);
  return h(
    Dialog,
    { title: "Log in", action: "Log in", submit, close, disposable: true, logsIn: true },
    passwordFields(user),
  );
}

/**
 * The only page for a user who lacks an identity that the server requires.
 * @param {{user: User}} props
 */
export function RequiredLogin({ user }) {
  const title = "This server requires a login";
  return section(
    "card login",
    user.schemes.length > 0
      ? h(Form, { title, action: "Log in", submit, logsIn: true }, passwordFields(user))
      : empty(
          title,
          "You cannot log in with a password here. SASL passwords need HTTPS or a tunnel to localhost, x509 needs a certificate in your browser, and Kerberos is not supported.",
          "lock",
        ),
  );
}

/** @param {Record<string, string>} values */
function submit({ scheme, user, password }) {
  return logIn({ scheme, user, password });
}

/** @param {User} user */
function passwordFields(user) {
  return [
    field("User", input({ name: "user", required: true, autocomplete: "username" })),
    field("Password", input({ name: "password", type: "password", autocomplete: "current-password" })),
    field(
      "Scheme",
      select(
        { name: "scheme" },
        user.schemes.map((value) => option({ value }, SCHEMES[value])),
      ),
    ),
    user.schemes.includes("digest") &&
      p("muted", "Digest accepts any password, but a wrong one gives you no permissions."),
  ];
}
