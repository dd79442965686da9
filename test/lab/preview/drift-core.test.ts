/** Some drift in every layer of the whole lab. */
import { tamperingTests } from "../support/tampering-tests";
import { tamperings } from "../support/tamperings";

const titles = [
  "a line added to a file",
  "a file removed",
  "a package removed",
  "a service stopped",
  "a service disabled",
  "a live peer removed",
  "a binary replaced",
  "a label removed",
  "a static pod's manifest edited",
  "an OSD stopped",
  "a value of a release that nobody declared",
  "CephFS unmounted",
];

tamperingTests(tamperings.filter(({ title }) => titles.includes(title)));
